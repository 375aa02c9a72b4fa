kubectl get networkpolicy deny-all
check 'Apply the policy deny-all' 'deny-all 정책을 적용합니다'
[ "$FAILED" -gt 20 ]
eventually 'It takes effect' '정책이 효력을 냅니다'
ran_failed 'exec.*blog.*orders' && ran_failed 'exec.*shop.*orders'
check 'Try as the intruder and as the shop' '침입자와 shop에서 접속해 봅니다'
