sleep 30
[ "$(kubectl get pod cart -o jsonpath='{.status.phase}')" = Pending ]
check 'The pod stays Pending'
