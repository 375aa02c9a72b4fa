IFS='|' read -r original ready <<<"$(kubectl get pod carts-1 -o jsonpath='{..annotations.example\.com/original}|{..containerStatuses[0].ready}')"
[ -z "$original" ]
check 'Delete carts-1' 'carts-1을 삭제합니다'
[ -z "$original" ] && [ "$ready" = true ]
eventually 'Its replacement is Ready' '새 파드가 Ready가 됩니다'
ran_ok 'redis-cli.* (get|GET) +cart:42'
check 'Ask for the cart' '장바구니를 조회합니다'
