node_ready worker-1
check 'worker-1 is Ready' 'worker-1이 Ready 상태입니다' 2
ssh worker-1 systemctl is-enabled kubelet | grep -qx enabled
check 'The kubelet starts at boot' 'kubelet이 부팅할 때 시작됩니다' 1
unchanged deployment/billing
check 'The Deployment billing is unchanged' 'billing 디플로이먼트가 그대로입니다' 0
