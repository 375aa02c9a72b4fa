read -r type address <<<"$(kubectl get service shop -o jsonpath='{.spec.type} {.status.loadBalancer.ingress[0].ip}')"
[ "$type" = LoadBalancer ]
check 'The Service asks for a load balancer' '서비스가 로드 밸런서를 요청합니다'
[ -n "$address" ]
eventually 'It gets an address' '주소를 받습니다'
