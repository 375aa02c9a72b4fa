files=$(kubectl exec deploy/shop -- ls /data) && [ -z "$files" ]
check 'The new directory is empty'
