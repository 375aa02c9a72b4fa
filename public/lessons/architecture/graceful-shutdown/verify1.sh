read -r result seconds deleted < ~/.payment
pod=$(kubectl get pod shop -o jsonpath='{.metadata.deletionTimestamp}' 2>/dev/null || echo gone)
[ -z "$deleted" ] && [ "$result" != started ] && [ "$pod" = gone ]
mistake 'The pod was deleted while no payment was in flight. Run both commands as one line.' '처리 중인 결제가 없을 때 파드를 삭제했습니다. 두 명령을 한 줄로 실행하세요.'
[ -n "$deleted" ] || { [ "$result" = started ] && [ -n "$pod" ]; }
check 'The pod is deleted during a payment' '결제 도중에 파드 삭제'
[ -n "$deleted" ] && [ "$pod" = gone ]
eventually 'The payment ends' '결제 결과 확인'
fact payment "$result" "$seconds"
