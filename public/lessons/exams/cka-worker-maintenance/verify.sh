[ "$(answer unit-file.txt)" = "/etc/systemd/system/kubelet.service.d/$FILE.conf" ]
check 'The answer names the file' '답안에 해당 파일이 적혀 있습니다' 1
node_ready worker-1
check 'worker-1 is Ready' 'worker-1이 Ready 상태입니다' 3
node_ready worker-1 && ssh worker-1 systemctl is-enabled kubelet | grep -qx enabled
check 'The kubelet starts at boot' 'kubelet이 부팅할 때 시작됩니다' 1
rolled_out orders 2 && responds orders
check 'orders serves with two ready pods' 'orders가 준비된 파드 2개로 응답합니다' 2
unchanged deployment/orders
check 'The Deployment orders is unchanged' 'orders 디플로이먼트가 그대로입니다' 0
unchanged deployment/billing
check 'The Deployment billing is unchanged' 'billing 디플로이먼트가 그대로입니다' 0
responds billing
check 'billing responds' 'billing이 응답합니다' 0
