answer=$(kubectl exec client -- nslookup shop.default.svc.cluster.local)
grep -qwF "$(kubectl get service shop -o jsonpath='{.spec.clusterIP}')" <<<"$answer"
check 'DNS returns the cluster IP'
[ "$(kubectl get endpointslices -l kubernetes.io/service-name=shop -o jsonpath='{..addresses[0]}' | xargs -n1 | sort)" = "$(kubectl get pods -l app=shop -o jsonpath='{..podIP}' | xargs -n1 | sort)" ]
check 'The EndpointSlice lists the new pods'
