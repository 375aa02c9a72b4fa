sleep 90
curl -sf -m 1 worker-1:8080 && ! kubectl get pods -A | grep notice
check 'The container stays, without a pod'
