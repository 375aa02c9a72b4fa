node_ready worker-1
check 'worker-1 is Ready' 'worker-1이 Ready 상태입니다' 3
[ "$(answer image.txt)" = "$MIRROR.invalid/base/sandbox:3.10" ]
check 'The answer names the image' '답안에 해당 이미지가 적혀 있습니다' 1
rolled_out search 2 && responds search
check 'search serves with two ready pods' 'search가 준비된 파드 2개로 응답합니다' 3
unchanged deployment/search
check 'The Deployment search is unchanged' 'search 디플로이먼트가 그대로입니다' 0
ssh worker-1 cat /etc/containerd/config.toml | grep -E '^\s*SystemdCgroup *= *true'
check 'The runtime uses the systemd cgroup driver' '런타임이 systemd cgroup 드라이버를 사용합니다' 0
unchanged deployment/billing
check 'The Deployment billing is unchanged' 'billing 디플로이먼트가 그대로입니다' 0
responds billing
check 'billing responds' 'billing이 응답합니다' 0
