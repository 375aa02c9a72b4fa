[ "$(kubectl get node worker-1 -o jsonpath='{.status.conditions[?(@.type=="Ready")].status}')" = True ]
check 'worker-1 is Ready again' 'worker-1이 다시 Ready 상태입니다'
