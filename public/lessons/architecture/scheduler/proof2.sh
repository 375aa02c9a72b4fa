sleep 120
[ "$(kubectl get pod db -o jsonpath='{.status.phase}')" = Running ]
check 'The pod stays'
