sleep 5
[ "$(kubectl get pv,pods -o jsonpath='{.items[*].status.phase}')" = 'Released Pending' ]
check 'The volume is Released, and the new pod waits'
