holds daemonset/collector '(.status | .numberReady == 3 and .updatedNumberScheduled == 3) and (.spec.template.spec.containers[0] | .image == "busybox:1.36" and .command + .args == ["sleep", "infinity"])'
check 'One pod of the agent runs on each node' '노드마다 에이전트 파드가 하나씩 실행됩니다' 2
k get daemonset collector && ! k get deployment collector
check 'The Deployment is replaced' '디플로이먼트가 대체되었습니다' 1
holds daemonset/collector '.spec.template.spec | [(.volumes[] | select(.hostPath.path | . == "/var/log" or . == "/var/log/").name) as $name | .containers[].volumeMounts[]? | select(.name == $name).readOnly] | unique == [true]' && k exec daemonset/collector -- test -d /host/log/pods
check 'The logs of the node are mounted read-only' '노드의 로그가 읽기 전용으로 마운트되었습니다' 2
holds daemonset/collector '[.spec.template.spec.containers[0].env[] | select(.name == "NODE_NAME")][-1].valueFrom.fieldRef.fieldPath == "spec.nodeName"'
check 'NODE_NAME is the name of the node' 'NODE_NAME이 노드의 이름입니다' 1
[ "$(field nodes '.items[*].spec.taints[*].key')" = 'node-role.kubernetes.io/control-plane pool' ] && unchanged nodes
check 'The nodes are unchanged' '노드가 그대로입니다' 0
unchanged deployment/billing
check 'The Deployment billing is unchanged' 'billing 디플로이먼트가 그대로입니다' 0
available billing
check 'billing is available' 'billing 디플로이먼트가 사용 가능합니다' 0
