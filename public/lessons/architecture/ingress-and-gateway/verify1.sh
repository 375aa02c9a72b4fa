read -r type address <<<"$(kubectl get service shop -o jsonpath='{.spec.type} {.status.loadBalancer.ingress[0].ip}')"
[ "$type" = LoadBalancer ]
check 'The Service asks for a load balancer' '서비스가 로드 밸런서 요청'
[ -n "$address" ]
eventually 'It gets an address' '주소 할당'
fact address "$address"
