template=$(kubectl get deployment shop -o jsonpath='{..livenessProbe.failureThreshold} {.spec.template.metadata.annotations}')
[[ $template = '2 '*restartedAt* ]]
mistake 'The pods were restarted with the old probe, as before.' '이전과 똑같이 기존 프로브 그대로 파드를 재시작했습니다.'
[ "${template%% *}" -ge 30 ]
check 'The liveness probe waits longer' '활성 프로브가 더 오래 기다리게 하기'
pods=$(kubectl get pods -l app=shop -o jsonpath='{range .items[*]}{..livenessProbe.failureThreshold} {..ready}{"\n"}{end}')
! grep -qvE '^[0-9]{2,} true' <<<"$pods" && [ "$RECENTLY_FAILED" = 0 ]
eventually 'The rollout finishes' '롤아웃 완료'
fact recovered "${template%% *}" "$(wc -l <<<"$pods")" $FAILURE_CAUSES
