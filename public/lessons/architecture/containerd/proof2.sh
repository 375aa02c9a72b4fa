[ "$(kubectl get pods -l app=shop -o jsonpath='{..podIP}')" = "$(cat /tmp/shop-address)" ]
check 'The address is the same'
