sleep 20
[ "$(kubectl get pods -l app=shop -o name | wc -l)" = 3 ]
check 'No pod appears later'
