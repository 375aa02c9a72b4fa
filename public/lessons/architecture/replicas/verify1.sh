[ -z "$(kubectl get pod shop --ignore-not-found -o name)" ]
check 'The pod is deleted' '파드 삭제'
[ "$FAILED" -ge 100 ]
eventually 'Ten seconds pass' '10초 동안 지켜보기'
fact requests "$FAILED" "$RECENTLY_SUCCEEDED" "$(kubectl get pods -l app=shop -o name)"
