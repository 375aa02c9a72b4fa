! curl -s -m 2 "$(kubectl get service shop -o jsonpath='{.spec.clusterIP}')"
check 'The laptop cannot reach the cluster IP'
