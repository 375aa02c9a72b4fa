did 'request \S+ 200 /break' && [ "$FAILED" -gt 0 ]
check 'One pod is broken' '파드 하나를 고장 내기'
[ "$FAILED" -ge 60 ]
eventually 'Customers keep shopping for a while' '고객의 요청을 잠시 지켜보기'
if ((RECENTLY_FAILED > 0 && RECENTLY_FAILED < RECENTLY_SUCCEEDED)); then
  fact failing "$FAILED" "$(kubectl get deployment shop -o jsonpath='{.status.readyReplicas}/{.spec.replicas}')"
fi
fact watched
