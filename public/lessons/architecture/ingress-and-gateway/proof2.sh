sleep 30
address=$(kubectl get ingress shop -o jsonpath='{.status.loadBalancer.ingress}')
created=$?
[ -n "$address" ]; happened 0
[ "$created" != 0 ]; happened 1
[ "$created" = 0 ] && [ -z "$address" ]; happened 2
