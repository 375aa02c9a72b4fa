kubectl exec deploy/shop -- curl -sSm 3 "$(kubectl get service orders -o jsonpath='{.spec.clusterIP}')"
check 'The request works by IP address'
