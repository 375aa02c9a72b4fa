decision=$(kubectl get pod report -o jsonpath='{.status.conditions[?(@.type=="PodScheduled")].status}')
check 'The pod report exists' 'report 파드 만들기'
[ -n "$decision" ]
eventually 'The scheduler decides' '스케줄러의 결정'
