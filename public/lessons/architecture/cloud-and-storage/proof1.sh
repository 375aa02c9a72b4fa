kubectl exec deploy/shop -- cat /data/orders; happened 0
files=$(kubectl exec deploy/shop -- ls /data) && [ -z "$files" ]; happened 2
