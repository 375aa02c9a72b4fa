lost=$(kubectl get node worker-1 -o jsonpath='{.status.conditions[?(@.type=="Ready")].lastTransitionTime}')
newest=$(kubectl get pods -l app=shop --sort-by=.metadata.creationTimestamp -o jsonpath='{.items[-1].metadata.creationTimestamp}')
seconds=$(($(date -d "$newest" +%s) - $(date -d "$lost" +%s)))
[ "$seconds" -ge 295 ] && [ "$seconds" -le 320 ]
check 'Kubernetes waits five minutes'
