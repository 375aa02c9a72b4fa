kubectl get networkpolicy shop orders
check 'Apply the policies shop and orders' 'shop 정책과 orders 정책을 적용합니다'
[ "$RECENTLY_SUCCEEDED" -gt 20 ]
eventually 'They take effect' '정책이 효력을 냅니다'
ran_failed 'exec.*blog.*orders' && ran_ok 'exec.*shop.*orders'
check 'Try as the intruder and as the shop' '침입자와 shop에서 접속해 봅니다'
