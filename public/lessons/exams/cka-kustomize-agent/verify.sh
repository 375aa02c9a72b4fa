[ "$(k get daemonset agent -o jsonpath='{.status.numberReady}')" = 2 ]
check 'The agent is ready on every node' '에이전트가 모든 노드에서 준비되었습니다' 2
[ "$(k exec daemonset/agent -- sh -c 'echo $LOG_LEVEL $INTERVAL')" = "$LEVEL 30s" ]
check 'The agent has the right settings' '에이전트의 설정이 올바릅니다' 2
holds daemonset/agent ".spec.template.spec.containers[0].resources.limits.memory == \"$MEMORY\""
check 'The container has the memory limit' '컨테이너에 메모리 상한이 있습니다' 1
built=$(kubectl kustomize /opt/agent/production) && grep "memory: $MEMORY" <<<"$built" && grep tolerations <<<"$built" && grep -w "$LEVEL" <<<"$built" && kubectl diff -k /opt/agent/production
check 'The overlay produces what is installed' '오버레이의 결과가 설치된 내용과 같습니다' 2
cat /opt/agent/base/* | sha256sum | cmp - /var/tmp/.agent-base
check 'The base is unchanged' '베이스가 그대로입니다' 0
field node/control-plane .spec.taints | grep control-plane && kept node/control-plane .spec.taints && kept node/worker-1 .spec.taints
check 'The nodes keep their taints' '노드의 테인트가 그대로입니다' 0
unchanged deployment/billing
check 'The Deployment billing is unchanged' 'billing 디플로이먼트가 그대로입니다' 0
responds billing
check 'billing responds' 'billing이 응답합니다' 0
