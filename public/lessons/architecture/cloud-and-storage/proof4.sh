order=$(kubectl exec deploy/shop -- cat /data/orders)
deleted=$(kubectl get pvc orders -o jsonpath='{.metadata.deletionTimestamp}')
[ -z "$order" ]; happened 0
[ -n "$order" ] && [ -n "$deleted" ]; happened 1
[ -z "$deleted" ]; happened 2
[ "$(kubectl get pv -o jsonpath='{..persistentVolumeReclaimPolicy}')" = Delete ]
check 'The reclaim policy is Delete'
