read -r created address <<<"$(kubectl get pods -l app=shop -o jsonpath='{.items[0].metadata.creationTimestamp} {.items[0].status.podIP}')"
first=$(cat ~/.first-address)
did 'request [\d.]+:8080 (200|failed)'
check 'You have called the pod' '파드의 주소 호출'
[ "$address" != "$first" ]
check 'The pod is deleted' '파드 삭제'
[ -n "$address" ] && [ "$address" != "$first" ] && [ $(($(date +%s) - $(date -d "$created" +%s))) -ge 10 ]
eventually 'The replacement is running' '새 파드 실행'
did 'delete pods default/shop-\S+|update deployments\S* default/shop' 'request [\d.]+:8080 (200|failed)'
check 'You call again' '다시 호출'
fact addresses "$first" "$address"
