verdict=$(kubectl get pod db -o jsonpath='{.status.conditions[?(@.type=="PodScheduled")].status}')
check 'You create the pod db' 'db 파드 만들기'
[ -n "$verdict" ]
eventually 'The scheduler decides' '스케줄러 판단'
