kubectl describe node "$NODE" | grep -q "team=$TEAM:NoSchedule"
check 'The node has the taint' '노드에 테인트가 있습니다'
[ "$(kubectl get pods --field-selector="status.phase=Running,spec.nodeName=$NODE" -o name | grep -c '^pod/jobs-')" = 3 ]
check 'All three pods run there' '파드 3개가 모두 그 노드에서 실행됩니다'
[ -n "$(kubectl get deployment jobs -o jsonpath='{..nodeSelector}{..nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution}')" ] && [ -n "$(kubectl get deployment jobs -o jsonpath='{..tolerations}')" ]
check 'The pods tolerate and require the node' '파드에 톨러레이션이 있고 그 노드에만 배치됩니다'
holds deployment/jobs '.spec.template.spec.nodeName != null'
extra_setting Deployment/jobs 'bypasses the scheduler with nodeName' 'nodeName으로 스케줄러를 우회합니다'
