reacted=$(kubectl get node worker-1 -o jsonpath='{.status.conditions[?(@.type=="Ready")].lastTransitionTime}')
seconds=$(($(date -d "$reacted" +%s) - $(ssh worker-1 stat -c %Y /run/network-fault)))
[ "$seconds" -lt 20 ]; happened 0
[ "$seconds" -gt 40 ] && [ "$seconds" -lt 75 ] && [ "$FAILED" -gt 70 ] && [ "$RECENTLY_FAILED" = 0 ]; happened 1
[ "$RECENTLY_FAILED" -gt 0 ]; happened 2
kubectl get node worker-1 -o jsonpath='{.spec.taints}' | grep -q unreachable
check 'The node is tainted'
