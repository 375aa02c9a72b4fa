read -r result seconds deleted < ~/.payment
pod=$(kubectl get pod shop -o jsonpath='{.metadata.deletionTimestamp}' 2>/dev/null || echo gone)
[ -z "$deleted" ] && [ "$result" != started ] && [ "$pod" = gone ]
mistake 'The pod was deleted while no payment was in flight. Run both commands as one line.' '처리 중인 결제가 없을 때 파드를 삭제했습니다. 두 명령을 한 줄로 실행하세요.'
[ "$result" = completed ] && [ -n "$deleted" ]
mistake 'Less than 30 seconds of the payment were left when the pod was deleted. Delete it right after ./pay.' '파드를 삭제했을 때 결제가 30초도 남지 않았습니다. ./pay 직후에 삭제하세요.'
[ "$result" = FAILED ] && [ -n "$deleted" ] && [ "$seconds" -lt 28 ]
mistake 'The pod did not get its 30 seconds. Delete it without --force, --now or --grace-period.' '파드가 유예 기간 30초를 받지 못했습니다. --force, --now, --grace-period 없이 삭제하세요.'
[ -n "$deleted" ] || { [ "$result" = started ] && [ -n "$pod" ]; }
check 'The pod is deleted during a payment' '결제 도중에 파드 삭제'
[ -n "$deleted" ] && [ "$pod" = gone ]
eventually 'The payment ends' '결제 결과 확인'
fact payment "$result" "$seconds"
