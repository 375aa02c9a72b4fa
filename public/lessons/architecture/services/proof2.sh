responses=$(kubectl exec client -- sh -c 'for i in $(seq 30); do curl -sS shop; done')
pods=$(sort -u <<<"$responses" | wc -l)
runs=$(uniq <<<"$responses" | wc -l)
[ "$pods" = 3 ] && [ "$runs" -lt 30 ]
check 'All three pods respond, and not in turn'
