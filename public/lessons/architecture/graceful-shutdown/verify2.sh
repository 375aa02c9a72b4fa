read -r result seconds deleted < ~/.payment
pod=$(kubectl get pod shop -o jsonpath='{.metadata.deletionTimestamp}' 2>/dev/null || echo gone)
[ -n "$deleted" ] || { [ "$result" = started ] && [ -n "$pod" ]; }
check 'The pod is deleted during a payment' '결제 도중에 파드 삭제'
[ -n "$deleted" ] && [ "$pod" = gone ]
eventually 'The pod is gone' '파드 제거'
fact payment "$result" "$seconds"
