did 'ok \S+ kubectl .*delete .*--(force|now|grace-period[ =][01])'
mistake 'The pod did not get its grace period. Start the step again, and delete it without --force, --now or --grace-period.' '파드가 유예 기간을 받지 못했습니다. 단계를 다시 시작하고 --force, --now, --grace-period 없이 삭제하세요.'
read -r result seconds deleted < ~/.payment
pod=$(kubectl get pod shop -o jsonpath='{.metadata.deletionTimestamp}' 2>/dev/null || echo gone)
[ -n "$deleted" ] || { [ "$result" = started ] && [ -n "$pod" ]; }
check 'The pod is deleted during a payment' '결제 도중에 파드 삭제'
[ -n "$deleted" ] && [ "$pod" = gone ]
eventually 'The pod is gone' '파드 제거'
