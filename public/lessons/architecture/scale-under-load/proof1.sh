kubectl top nodes --no-headers | awk '/worker/ && $3 + 0 > 10 { busy = 1 } END { exit busy }'
check 'The workers are almost idle'
[ "$RECENTLY_SUCCEEDED" -ge 90 ] && [ "$RECENTLY_SUCCEEDED" -le 110 ] && [ "$FAILURE_CAUSES" = overloaded ]
check 'Two pods serve 20 requests a second'
