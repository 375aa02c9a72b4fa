[ "$(kubectl get node "$NODE" -o jsonpath='{.status.conditions[?(@.type=="Ready")].status}')" = True ]
check 'Every node is Ready' '모든 노드가 Ready 상태입니다'
ssh "$NODE" 'systemctl is-enabled kubelet | grep -qx enabled && systemctl is-enabled containerd | grep -qx enabled' && kubectl get node "$NODE" | grep -qw Ready
check 'The repair survives a reboot' '재부팅 후에도 유지됩니다'
