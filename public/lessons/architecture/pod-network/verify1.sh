[ "$(kubectl get node worker-1 -o jsonpath='{.status.conditions[?(@.type=="Ready")].status}')" = False ]
check 'worker-1 is NotReady' 'worker-1이 NotReady 상태입니다'
