did 'delete pods'
check 'A pod is deleted' '파드 하나 삭제'
[ "$FAILED" -gt 20 ] && [ "$RECENTLY_FAILED" = 0 ] && [ "$(kubectl get deployment shop -o jsonpath='{.status.readyReplicas}')" = 3 ]
eventually 'Three pods are ready' '파드 세 개 준비 완료'
fact failed "$FAILED" $FAILURE_CAUSES
