address=$(kubectl get service shop -o jsonpath='{.status.loadBalancer.ingress[0].ip}')
! kubectl get nodes,pods -A -o wide | grep -qwF "$address" && curl -fs --retry 5 --retry-all-errors "$address" | grep -q 'shop 1'
check 'The address leads to the shop, and belongs to no node or pod'
[ -n "$(kubectl get service shop -o jsonpath='{..nodePort}')" ]
check 'The Service has a node port'
