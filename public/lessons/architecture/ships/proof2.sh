sleep 60
[ "$(kubectl get pod cache -o jsonpath='{.status.phase}{.spec.nodeName}')" = Pending ]
check 'The pod keeps waiting'
