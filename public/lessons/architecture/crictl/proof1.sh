! kubectl get pods --request-timeout=1s
check 'kubectl is refused'
