ssh worker-1 systemctl is-enabled containerd | grep -qx enabled
check 'containerd starts at boot' 'containerd가 부팅할 때 시작됩니다' 1
ssh worker-1 crictl --runtime-endpoint unix:///run/containerd/containerd.sock info | grep -i '"SystemdCgroup": true'
check 'containerd runs with the systemd cgroup driver' 'containerd가 systemd cgroup 드라이버로 실행됩니다' 2
ssh worker-1 crictl version | grep containerd
check 'crictl uses containerd' 'crictl이 containerd를 사용합니다' 1
node_ready worker-1
check 'worker-1 is Ready' 'worker-1이 Ready 상태입니다' 2
rolled_out thumbnails 2
check 'thumbnails has two ready pods' 'thumbnails 파드 2개가 준비되었습니다' 2
unchanged deployment/thumbnails
check 'The Deployment thumbnails is unchanged' 'thumbnails 디플로이먼트가 그대로입니다' 0
unchanged deployment/billing
check 'The Deployment billing is unchanged' 'billing 디플로이먼트가 그대로입니다' 0
responds billing
check 'billing responds' 'billing이 응답합니다' 0
