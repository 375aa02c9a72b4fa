taints() { kubectl get node "$1" -o jsonpath='{range .spec.taints[*]}{.key}={.value}:{.effect}{"\n"}{end}'; }

taints worker-2 | grep -x "team=$TEAM:NoExecute"
check 'worker-2 has a taint that evicts' 'worker-2에 파드를 축출하는 테인트가 있습니다' 2
[ "$(nodes_of web)" = 'worker-1 worker-1 worker-1' ]
check 'web runs on worker-1 only' 'web이 worker-1에서만 실행됩니다' 1
[ "$(nodes_of node-agent)" = 'control-plane worker-1 worker-2' ]
check 'node-agent runs on every node' 'node-agent가 모든 노드에서 실행됩니다' 3
[ -z "$(k get pod simulation -o jsonpath='{.metadata.deletionTimestamp}{.spec.tolerations[?(@.key=="team")].tolerationSeconds}')" ] && k exec simulation -- test -e /tmp/progress
check 'simulation keeps running' 'simulation이 계속 실행됩니다' 0
taints control-plane | grep control-plane=:NoSchedule
check 'The control plane keeps its taint' '컨트롤 플레인의 테인트가 그대로입니다' 0
report_extras pod/simulation daemonset/node-agent
tolerations="[(.spec.template // .).spec.tolerations[]? | select((.key // \"team\") == \"team\" and (.effect // \"NoExecute\") == \"NoExecute\" and (.operator == \"Exists\" or .value == \"$TEAM\"))]"
holds deployment/web "$tolerations != [] and (.spec.template.spec | .nodeName == null and .nodeSelector == null and .affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution == null)"
extra_setting Deployment/web 'tolerates the taint of the reserved node' '예약된 노드의 테인트를 허용합니다'
for object in Pod/simulation DaemonSet/node-agent; do
  holds "$object" "${tolerations}[0].tolerationSeconds != null"
  extra_setting "$object" 'tolerates the taint only for a limited time' '테인트를 제한된 시간 동안만 허용합니다'
done
