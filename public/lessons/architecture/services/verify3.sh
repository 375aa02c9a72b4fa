[ "$(kubectl get service web -o jsonpath='{.spec.type}')" = LoadBalancer ]
check 'web is a LoadBalancer' 'web의 타입이 LoadBalancer입니다'
