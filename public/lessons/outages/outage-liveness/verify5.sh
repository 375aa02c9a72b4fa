probe=$(kubectl get deployment cart -o jsonpath='{..livenessProbe}')
[[ $probe = *reviews* ]] && [[ $probe != *'"failureThreshold":2,'* ]]
mistake 'More patience only delays the restarts: reviews is down for the whole day.' '더 오래 기다려도 재시작이 늦춰질 뿐입니다. reviews는 하루 종일 내려가 있습니다.'
# How often the probes of the new pods have failed. One or two failures can happen while a container starts.
failures=$({ kubectl get pods -l app=cart -o json && kubectl get events --field-selector reason=Unhealthy -o json; } | jq -s '
  [.[0].items[] | select(.spec | tostring | contains("reviews") | not) | .metadata.uid] as $new
  | [.[1].items[] | select(.involvedObject.uid as $uid | any($new[]; . == $uid)) | select(.message | startswith("Liveness")) | .count] | max // 0')
[ "$failures" -gt 2 ]
mistake 'The new liveness probe fails too. It must ask something that a working cart can answer.' '새 활성 프로브도 실패합니다. 정상인 cart가 답할 수 있는 것을 물어야 합니다.'
[ -n "$probe" ] && [[ $probe != *reviews* ]]
check 'cart has a liveness probe that can pass today' '지금도 통과할 수 있는 활성 프로브를 cart에 설정'
pods=$(kubectl get pods -l app=cart -o jsonpath='{range .items[*]}{..ready} {..restartCount}{"\n"}{end}')
started=$(kubectl get pods -l app=cart -o jsonpath='{..running.startedAt}' | tr ' ' '\n' | sort | tail -1)
! grep -qvx 'true 0' <<<"$pods" && [ "$RECENTLY_FAILED" = 0 ] && [ $(($(date +%s) - $(date -d "$started" +%s))) -ge 30 ]
eventually 'Its pods run for 30 seconds without a restart' '파드가 재시작 없이 30초 동안 실행'
if grep -q livenessProbe ~/cart.yaml && ! grep -q '^[^#]*reviews' ~/cart.yaml; then fact saved; else fact unsaved; fi
