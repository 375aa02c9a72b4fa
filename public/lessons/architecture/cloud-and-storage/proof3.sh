order=$(kubectl exec deploy/shop -- cat /data/orders)
volumes=$(kubectl get pv -o name | wc -l)
[ -n "$order" ] && [ "$volumes" = 1 ] && [ "$(kubectl get volumeattachments -o jsonpath='{..nodeName}')" = worker-2 ]; happened 0
[ "$volumes" = 2 ]; happened 1
[ -z "$order" ]; happened 2
