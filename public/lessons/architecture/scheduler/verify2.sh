state=$(kubectl get pod db -o jsonpath='{.spec.nodeName} {.status.phase}')
[[ $state = worker* ]]
check 'The pod gets a node' '파드에 노드 배정'
[[ $state = *Running ]]
eventually 'It runs' '파드 실행'
[[ $state = worker* ]] && [ -z "$(kubectl get nodes -l disk -o name)" ]
check 'You remove the label' '레이블 제거'
fact db "$state" "$(kubectl get pod db -o jsonpath='{.spec.nodeSelector.disk}')"
