[ -n "$(kubectl get deployment shop -o jsonpath='{.spec.template.metadata.annotations}')" ]
check 'A rollout has started' '롤아웃 시작'
! kubectl get pods -l app=shop -o jsonpath='{range .items[*]}new={.metadata.annotations}{"\n"}{end}' | grep -qv restartedAt && [ "$FAILED" -gt 60 ]
eventually 'Customers see the result' '고객이 받는 결과 확인'
