[ -z "$(ssh control-plane sudo crictl ps -q --name kube-scheduler)" ]
check 'kube-scheduler stays stopped' 'kube-scheduler가 계속 멈춰 있습니다' 0
[ -n "$(kubectl get pods -l app=scheduler -o jsonpath='{..nodeName}')" ]
check 'Your scheduler has a node' '내 스케줄러에 노드가 정해졌습니다'
available scheduler && rolled_out shop
eventually 'It places the pods of the shop' '스케줄러가 shop 파드를 배치합니다'
