[ "$(kubectl get node "$NODE" -o jsonpath='{.spec.unschedulable}')" = true ]
check 'The node is unschedulable' '노드가 스케줄링 불가 상태입니다'
[ -z "$(kubectl get pods -l app=web --field-selector="spec.nodeName=$NODE" -o name)" ] && [ "$(kubectl get deployment web -o jsonpath='{.status.readyReplicas}')" = 4 ]
check 'All four pods are ready on another node' '파드 4개가 모두 다른 노드에서 준비되었습니다' 2
holds pdb/web '.spec.minAvailable == 3' && unchanged pdb/web
check 'The budget is unchanged' 'PodDisruptionBudget이 그대로입니다' 0
