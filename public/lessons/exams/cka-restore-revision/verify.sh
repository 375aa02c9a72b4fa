orders() { k get deployment orders -o jsonpath="$1"; }

[ "$(xargs < /opt/answers/revision.txt)" = 2 ]
check 'The file names the last good revision' '파일에 마지막 정상 리비전이 적혀 있습니다' 1
rolled_out orders 3 && holds deployment/orders '.spec.template.spec.containers[0].image == "example/shop:1"' && [ "$(orders '{.spec.template.spec.containers[0].env[*].value}')" = "$REGION" ] && [ "$(orders '{.spec.paused}')" != true ]
check 'That template is fully rolled out' '그 템플릿의 롤아웃이 완료되었습니다' 4
[[ $(orders '{.spec.strategy.rollingUpdate.maxUnavailable}/{.spec.strategy.rollingUpdate.maxSurge}/{.spec.minReadySeconds}') =~ ^0%?/(1|25%)/5$ ]]
check 'Future rollouts are configured as required' '이후 롤아웃이 요구대로 설정되었습니다' 2
[ "$(orders '{.metadata.annotations.deployment\.kubernetes\.io/revision}')" -ge 4 ]
check 'orders keeps its history' 'orders의 이력이 유지됩니다' 0
unchanged deployment/billing
check 'The Deployment billing is unchanged' 'billing 디플로이먼트가 그대로입니다' 0
available billing
check 'billing is available' 'billing 디플로이먼트가 사용 가능합니다' 0
holds replicasets '[.items[] | select(.metadata.labels.app == "orders" and (.spec.template.spec.containers[0] | .image == "example/shop:1" and .env))] | min_by(.metadata.creationTimestamp).spec.template.spec != max_by(.spec.replicas).spec.template.spec'
extra_setting Deployment/orders 'has a pod template that differs from that revision' '파드 템플릿이 해당 리비전과 다릅니다'
