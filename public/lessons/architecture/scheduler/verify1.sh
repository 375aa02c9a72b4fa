verdict=$(kubectl get pod db -o jsonpath='{.status.conditions[?(@.type=="PodScheduled")].status}')
check 'You apply the pod db' 'db 파드를 적용합니다'
[ -n "$verdict" ]
eventually 'The scheduler decides' '스케줄러가 판단합니다'
