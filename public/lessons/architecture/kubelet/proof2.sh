[ "$SUCCEEDED" -gt 400 ] && [[ $FAILURE_CAUSES = *no-endpoints* ]]
check 'Requests succeed until the Service drops the pod'
kubectl get lease worker-1 -n kube-node-lease
check 'The node has a Lease'
