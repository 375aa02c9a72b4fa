sleep 30
[ "$(kubectl get pods -l app=shop -o jsonpath='{..phase} {..priority}')" = 'Pending Pending 0 0' ]
check 'The pods keep waiting'
