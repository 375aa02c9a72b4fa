[ -z "$(ssh control-plane sudo crictl ps -q --name kube-scheduler)" ]
check 'kube-scheduler stays stopped' 'kube-scheduler가 계속 멈춰 있습니다' 0
node=$(field deployment/scheduler .spec.template.spec.nodeName)
[ -n "$node" ] && ! kubectl get node "$node"
mistake "There is no node $node. Run the command again with worker-1." "$node 노드는 없습니다. worker-1로 고쳐서 명령을 다시 실행하세요."
nodes=$(kubectl get pods -l app=scheduler -o jsonpath='{..nodeName}')
[ -n "$nodes" ] && [ -n "$(kubectl get nodes $nodes --ignore-not-found -o name)" ]
check 'Your scheduler has a node' '내 스케줄러에 노드가 정해졌습니다'
available scheduler && rolled_out shop
eventually 'It places the pods of the shop' '스케줄러가 shop 파드를 배치합니다'
fact taints "$(field node/control-plane '.spec.taints[*].effect')"
