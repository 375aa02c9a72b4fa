pods=$(kubectl get pods -l app=cart -o jsonpath='{range .items[*]}{.spec.containers[0].image} {..ready} {..restartCount}{"\n"}{end}')
[ "$FAILED" -gt 0 ]
mistake 'Requests failed. A new pod must get none while it is still starting, and the old pods must serve until then.' '요청이 실패했습니다. 새 파드는 시작하는 동안 요청을 받으면 안 되고, 그때까지 이전 파드가 응답해야 합니다.'
grep -q ' [1-9][0-9]*$' <<<"$pods" || kubectl get events --field-selector reason=Killing | grep -q 'cart-.*failed liveness'
mistake 'The liveness probe restarted a container that was still starting. Give it more time, and start the step again.' '활성 프로브가 아직 시작 중인 컨테이너를 재시작했습니다. 시간을 더 주고 단계를 다시 시작하세요.'
[ "$(kubectl get deployment cart -o jsonpath='{..image} {..livenessProbe.httpGet.path} {..env[0].value}')" = 'example/shop:2 /healthz 40' ]
check 'cart asks for version 2, with its liveness probe' '활성 프로브를 둔 채 cart에 버전 2 적용'
[ "$(grep -c '^example/shop:2 true' <<<"$pods")" = 2 ] && ! grep -q shop:1 <<<"$pods"
eventually 'Both pods are replaced, and no request fails' '요청 실패 없이 두 파드 교체'
if grep -q shop:2 ~/cart.yaml && grep -qE '(readiness|startup)Probe' ~/cart.yaml; then fact saved; else fact unsaved; fi
