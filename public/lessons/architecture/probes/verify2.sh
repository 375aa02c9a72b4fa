did 'request \S+ 200 /break' && [ "$FAILED" -gt 0 ]
check 'One pod is broken' '파드 하나를 고장 내기'
since=$(kubectl get pods -l app=shop -o jsonpath='{range .items[*].status.conditions[?(@.type=="Ready")]}{.status} {.lastTransitionTime}{"\n"}{end}' | sed -n 's/^False //p' | head -1)
[ -n "$since" ] && [ $(($(date +%s) - $(date -d "$since" +%s))) -ge 20 ]
eventually 'The probe keeps failing for a while' '프로브가 계속 실패하는 동안 지켜보기'
fact requests "$RECENTLY_FAILED" "$FAILED"
