[ "$(kubectl get services -A | grep -c LoadBalancer)" = 1 ]
check 'There is one load balancer'
