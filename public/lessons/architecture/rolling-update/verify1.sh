[[ $(field deployment/shop '..image') != example/shop:[12] ]] && rolled_out shop
mistake 'This step updates to `example/shop:2`.' '이 단계에서는 `example/shop:2` 이미지로 업데이트합니다.'
[ "$(kubectl get deployment shop -o jsonpath='{..image}')" = example/shop:2 ]
check 'The Deployment asks for version 2' '디플로이먼트에 버전 2 적용'
[ "$(kubectl get pods -l app=shop -o jsonpath='{.items[*].spec.containers[0].image}')" = 'example/shop:2 example/shop:2 example/shop:2' ]
eventually 'All three pods are replaced' '파드 세 개 모두 교체'
[ "$RECENTLY_FAILED" = 0 ] && kubectl exec deploy/shop -- curl -fs localhost:8080 | grep -q '^shop 2 '
eventually 'Version 2 answers' '버전 2 응답'
if [ "$FAILED" -ge 60 ] && [[ $FAILURE_CAUSES = *not-listening* ]]; then fact outage "$FAILED"; fi
fact finished
