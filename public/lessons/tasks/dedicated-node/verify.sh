kubectl describe node "$NODE" | grep -q "team=$TEAM:NoSchedule"
check 'The node has the taint' '노드에 테인트가 있습니다'
[ "$(kubectl get pods -l app=jobs --field-selector=status.phase=Running -o jsonpath='{..spec.nodeName}')" = "$NODE $NODE $NODE" ]
check 'All three pods run there' '파드 3개가 모두 그 노드에서 실행됩니다'
[ -n "$(kubectl get deployment jobs -o jsonpath='{..nodeSelector}{..nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution}')" ] && [ -n "$(kubectl get deployment jobs -o jsonpath='{..tolerations}')" ]
check 'The pods tolerate and require the node' '파드가 그 노드를 허용하고 요구합니다'
