[ "$(kubectl get node worker-1 -o jsonpath='{.status.conditions[?(@.type=="Ready")].status}')" = True ]
check 'worker-1 is Ready' 'worker-1이 Ready 상태입니다'
[ "$(kubectl get deployment web -o jsonpath='{.status.readyReplicas}')" = 1 ]
check 'web is running' 'web이 실행 중입니다'
