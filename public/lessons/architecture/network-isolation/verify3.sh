kubectl get networkpolicy shop orders
check 'Apply the policies shop and orders' 'shop 정책과 orders 정책 적용'
[ "$RECENTLY_SUCCEEDED" -gt 20 ]
eventually 'They take effect' '정책의 효력 발생'
did 'create networkpolicies' 'request orders\.default(\.svc(\.cluster\.local)?)?:80 failed \S+ from blog/\S+' && did 'request orders\S* 200 \S+ from default/shop\S+'
check 'Try as the intruder and as the shop' '침입자와 shop에서 접속해 보기'
fact served "$SUCCEEDED" "$(field networkpolicy/deny-all .metadata.name)"
