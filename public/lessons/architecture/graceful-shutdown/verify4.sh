pod=$(kubectl get pod shop -o jsonpath='{.metadata.deletionTimestamp}' 2>/dev/null || echo gone)
[ -n "$pod" ]
check 'The pod is deleted' '파드 삭제'
[ "$pod" = gone ]
eventually 'The deletion ends' '삭제 완료'
