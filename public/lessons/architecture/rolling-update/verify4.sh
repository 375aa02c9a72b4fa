[ -n "$(kubectl get deployment shop -o jsonpath='{.spec.template.metadata.annotations}')" ]
check 'A new rollout has started' '롤아웃 다시 시작'
! kubectl get pods -l app=shop -o jsonpath='{range .items[*]}new={.metadata.annotations}{"\n"}{end}' | grep -qv restartedAt
eventually 'All three pods are replaced' '파드 세 개 모두 교체'
