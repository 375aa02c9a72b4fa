[ "$(kubectl get deployment shop -o jsonpath='{..image}')" = example/shop:1 ]
check 'The Deployment asks for version 1' '디플로이먼트를 버전 1로 되돌리기'
[ "$RECENTLY_FAILED" = 0 ]
eventually 'Requests succeed again' '요청 다시 성공'
revision='.metadata.annotations.deployment\.kubernetes\.io/revision'
fields="{..image} {.metadata.name} {$revision} {$revision-history}"
fact active "$(kubectl get replicasets -l app=shop -o jsonpath="{range .items[?(@.spec.replicas>0)]}$fields {end}")"
