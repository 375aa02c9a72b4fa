[ "$(answer value.txt)" = userspace ]
check 'The answer has the rejected value' '답안에 거부된 값이 적혀 있습니다' 1
responds quotes
check 'The cluster IP responds on control-plane' 'control-plane에서 클러스터 IP가 응답합니다' 3
curl -fsm 2 "worker-1:$PORT"
check 'The node port responds on worker-1' 'worker-1에서 노드 포트가 응답합니다' 2
[ "$(kubectl -n kube-system get daemonset kube-proxy -o jsonpath='{.status.numberReady}')" = 2 ]
check 'The component is ready on every node' '컴포넌트가 모든 노드에서 준비되었습니다' 1
unchanged deployment/quotes
check 'The Deployment quotes is unchanged' 'quotes 디플로이먼트가 그대로입니다' 0
unchanged deployment/billing
check 'The Deployment billing is unchanged' 'billing 디플로이먼트가 그대로입니다' 0
responds billing
check 'billing responds' 'billing이 응답합니다' 0
