read -r created address <<<"$(kubectl get pods -l app=shop -o jsonpath='{.items[0].metadata.creationTimestamp} {.items[0].status.podIP}')"
first=$(cat ~/.first-address)
ran_ok curl
check 'You have called the pod' '파드의 주소를 호출합니다'
[ "$address" != "$first" ]
check 'The pod is deleted' '파드를 삭제합니다'
[ -n "$address" ] && [ "$address" != "$first" ] && [ $(($(date +%s) - $(date -d "$created" +%s))) -ge 10 ]
eventually 'The replacement is running' '새 파드가 실행됩니다'
