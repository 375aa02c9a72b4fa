kubectl exec -n team app -- cat /var/run/secrets/kubernetes.io/serviceaccount/token
check 'The pod app has a token' 'app 파드에 토큰이 있습니다'
