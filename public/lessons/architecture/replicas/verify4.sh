[ "$(kubectl get deployment shop -o jsonpath='{..image}')" = example/shop:3 ]
check 'The Deployment asks for version 3' '디플로이먼트에 버전 3 적용'
[ "$RECENTLY_SUCCEEDED" = 0 ]
eventually 'The cluster settles' '클러스터 안정화'
fields='{.metadata.annotations.deployment\.kubernetes\.io/revision} {.spec.replicas} {.status.replicas} {..updatedReplicas} {..readyReplicas}'
fact revision "$(kubectl get deployment shop -o jsonpath="$fields")" failed "$RECENTLY_FAILED"
