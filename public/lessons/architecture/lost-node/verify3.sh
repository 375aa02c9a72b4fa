ready=$(kubectl get node worker-1 -o jsonpath='{.status.conditions[?(@.type=="Ready")].status}')
did 'ok worker-1 (.*network-fault stop|iptables -[DF])' || [ "$ready" = True ]
check 'worker-1 is reconnected' 'worker-1 다시 연결'
renewed=$(kubectl get lease -n kube-node-lease worker-1 -o jsonpath='{.spec.renewTime}')
[ "$ready" = True ] && [ $(($(date +%s) - $(date -d "$renewed" +%s))) -le 12 ] && [ "$(kubectl get pods -l app=shop -o name | wc -l)" = 2 ]
eventually 'The node and the API agree again' '노드와 API의 상태 다시 일치'
fact nodes "$(kubectl get pods -l app=shop -o jsonpath='{..nodeName}')"
