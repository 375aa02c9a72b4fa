reaches() { k exec "deploy/$1" -- curl -fsm 1 "$(k get service billing -o jsonpath='{.spec.clusterIP}')"; }
[ "$(answer pod-subnet.txt)" = "$RANGE.0.0/16" ]
check 'The answer has the pod subnet' '답안에 파드 서브넷이 적혀 있습니다' 1
kubectl get daemonsets -A | grep calico-node
check 'Calico is installed' 'Calico가 설치되었습니다' 1
node_ready control-plane && node_ready worker-1
check 'Both nodes are Ready' '두 노드가 Ready 상태입니다' 2
[[ $(k get pods -l app=web -o jsonpath='{.items[0].status.podIP}') = "$RANGE".* ]]
check 'web has an address in the subnet' 'web이 서브넷의 주소를 받았습니다' 1
reaches web
check 'web reaches billing' 'web이 billing에 접속합니다' 1
rolled_out guest 1 && reaches web && ! reaches guest
check 'guest cannot reach billing' 'guest가 billing에 접속할 수 없습니다' 2
unchanged deployment/billing
check 'The Deployment billing is unchanged' 'billing 디플로이먼트가 그대로입니다' 0
unchanged deployment/web
check 'The Deployment web is unchanged' 'web 디플로이먼트가 그대로입니다' 0
unchanged deployment/guest
check 'The Deployment guest is unchanged' 'guest 디플로이먼트가 그대로입니다' 0
unchanged networkpolicies
check 'The NetworkPolicy is unchanged' '네트워크폴리시가 그대로입니다' 0
