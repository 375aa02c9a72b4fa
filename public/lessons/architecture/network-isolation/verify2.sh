kubectl get networkpolicy deny-all
check 'Apply the policy deny-all' 'deny-all 정책 적용'
[ "$FAILED" -gt 20 ]
eventually 'It takes effect' '정책의 효력 발생'
did 'request orders\.default(\.svc(\.cluster\.local)?)?:80 failed \S+ from blog/\S+' && did 'request orders(\.default(\.svc(\.cluster\.local)?)?)?:80 failed \S+ from default/shop\S+'
tried=$?
[ $tried = 0 ]
check 'Try as the intruder and as the shop' '침입자와 shop에서 접속해 보기'
if [ $tried = 0 ]; then fact failed "$FAILED" "$FAILURE_CAUSES"; fi
