[ "$FAILED" -gt 0 ] || [ -n "$(kubectl get deployment prices -o jsonpath='{.spec.template.metadata.annotations}')" ]
check 'Replace the pod' '파드 교체'
[ "$FAILED" -gt 0 ] && [ "$RECENTLY_FAILED" = 0 ]
eventually 'The new pod serves the list' '새 파드에서 가격표 제공'
fact failed "$FAILED" $FAILURE_CAUSES
