IFS='|' read -r original ready <<<"$(kubectl get pod carts-1 -o jsonpath='{..annotations.example\.com/original}|{..containerStatuses[0].ready}')"
[ -z "$original" ]
check 'Delete carts-1' 'carts-1 삭제'
[ -z "$original" ] && [ "$ready" = true ]
eventually 'Its replacement is Ready' '새 파드가 Ready 상태에 도달'
did 'delete pods default/carts-1|update statefulsets' 'ok (default/carts-1/\S+ redis-cli|\S+ redis-cli -h carts-1\S*)( .*(get|GET) cart:42|$)'
check 'Ask for the cart' '장바구니 조회'
