[ -n "$(kubectl get service web -o jsonpath='{.status.loadBalancer.ingress[0].ip}')" ]
check 'web has an external address' 'web에 외부 주소가 있습니다'
