template=$(kubectl get deployment shop -o jsonpath='{..image} {..readinessProbe}')
[ "$template" = 'example/shop:2 ' ]
mistake 'Version 2 was applied without the probe, so this is the same update as before.' '프로브 없이 버전 2를 적용해서 이전과 똑같은 업데이트가 되었습니다.'
[[ $template = 'example/shop:2 '?* ]]
check 'Version 2 has a readiness probe' '버전 2에 준비성 프로브 적용'
[ "$(kubectl get pods -l app=shop -o jsonpath='{.items[*].spec.containers[0].image}')" = 'example/shop:2 example/shop:2 example/shop:2' ] && [ "$RECENTLY_FAILED" = 0 ]
eventually 'The update finishes' '업데이트 완료'
# From the creation of the first pod until the last one was Ready.
IFS='|' read -r times hook <<<"$(kubectl get pods -l app=shop -o jsonpath='{..creationTimestamp} {..lastTransitionTime}|{..preStop}')"
times=($(printf '%s\n' $times | sort))
seconds=$(($(date -d "${times[-1]}" +%s) - $(date -d "${times[0]}" +%s)))
if [ "$seconds" -ge 30 ] && [ "$FAILED" -lt 60 ] && [ -z "$hook" ]; then fact gradual "$seconds" "$FAILED"; fi
fact failed "$FAILED"
