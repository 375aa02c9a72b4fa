kubectl get node worker-1 | grep -q NotReady && [ "$RECENTLY_SUCCEEDED" = 0 ]
check 'All requests fail even after the node is marked'
[ "$(kubectl get pods -n kube-system -l k8s-app=kube-dns -o jsonpath='{..nodeName} {..tolerationSeconds}')" = 'worker-1 worker-1 300 300 300 300' ]
check 'Both DNS pods are on worker-1, and stay there for five minutes'
