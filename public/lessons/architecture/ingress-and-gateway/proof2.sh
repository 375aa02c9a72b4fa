sleep 30
[ -z "$(kubectl get ingress shop -o jsonpath='{.status.loadBalancer.ingress}')" ]
check 'The Ingress gets no address'
