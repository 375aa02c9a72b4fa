kubectl exec search -- curl -s -X POST localhost:8080/break
kubectl wait pod/search --for=jsonpath='{.status.containerStatuses[0].restartCount}'=1 --timeout=30s
check 'The liveness probe has taken over'
