address=$(kubectl get service shop -o jsonpath='{.status.loadBalancer.ingress[0].ip}')
kubectl get pods -A -o jsonpath='{..podIP}' | grep -qwF "$address"; happened 0
! kubectl get nodes,pods -A -o wide | grep -qwF "$address" && curl -fs --retry 5 --retry-all-errors "$address" | grep -q 'shop 1'; happened 1
kubectl get nodes -o wide | grep -qwF "$address"; happened 2
[ -n "$(kubectl get service shop -o jsonpath='{..nodePort}')" ]
check 'The Service has a node port'
