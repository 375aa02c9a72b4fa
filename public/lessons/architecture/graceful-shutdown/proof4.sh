stopping=$(kubectl get events --field-selector reason=Killing --sort-by=.lastTimestamp -o jsonpath='{.items[-1].lastTimestamp}')
seconds=$(($(date +%s) - $(date -d "$stopping" +%s)))
[ "$seconds" -ge 30 ] && [ "$seconds" -le 36 ]
check 'The deletion takes 30 seconds'
