events=$(kubectl events --for pod/report)
[[ $events = *Pulling* ]]; happened 0
[[ $events = *Started* ]]; happened 1
[[ $events = *'Insufficient memory'* ]]; happened 2
kubectl describe pod report | grep -q 'memory: *500Gi'
check 'It asks for 500Gi'
