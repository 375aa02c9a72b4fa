[ -n "$(kubectl get deployment shop -o jsonpath='{.spec.template.metadata.annotations}')" ]
check 'You start a rollout with kubectl rollout restart' 'kubectl rollout restart로 롤아웃 시작'
! kubectl get pods -l app=shop -o jsonpath='{range .items[*]}new={.metadata.annotations}{"\n"}{end}' | grep -qv restartedAt && [ "$RECENTLY_FAILED" = 0 ]
eventually 'The rollout replaces all three pods' '롤아웃으로 파드 세 개 모두 교체'
