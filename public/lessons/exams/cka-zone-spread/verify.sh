spec() { k get deployment "$1" -o json | jq -e --arg disk "$DISK" ".spec.template | .metadata.labels as \$labels | .spec | $2"; }
selects() { echo "all(.labelSelector.matchLabels // {} | to_entries[]; \$labels[.key] == .value) and (.namespaceSelector != null or any((.namespaces // [\"$NS\"])[]; . == \"$NS\")) and (.labelSelector | .matchLabels.app == \"$1\" or any(.matchExpressions[]?; .operator == \"In\" and .values == [\"$1\"]))"; }

spec web "any(.topologySpreadConstraints[]?; .maxSkew == 1 and .topologyKey == \"topology.kubernetes.io/zone\" and .whenUnsatisfiable == \"DoNotSchedule\" and $(selects web))" && is_spread=true
check 'web is required to spread over the zones' 'web에 존 분배 제약이 있습니다' 2
${is_spread:-false} && rolled_out web 4 && [[ $(nodes_of web) == worker-[12]\ worker-[12]\ worker-3\ worker-3 ]]
check 'Under that rule, web has two pods in each zone' '그 제약에 따라 web 파드가 존마다 2개씩 있습니다' 1
spec cache '.nodeSelector.disk == $disk or all((.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms // [{}])[]; any(.matchExpressions[]?; .key == "disk" and .operator == "In" and .values == [$disk]))'
check 'cache requires the disk label' 'cache가 disk 레이블을 요구합니다' 2
spec cache "any(.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution[]?; .topologyKey == \"kubernetes.io/hostname\" and $(selects cache))" && rolled_out cache 2 && [ "$(nodes_of cache)" = 'worker-1 worker-3' ]
check 'cache is rolled out with anti-affinity between its pods' 'cache가 파드 간 안티-어피니티와 함께 롤아웃되었습니다' 3
has_labels() { for node in "$@"; do kept "node/$node" .metadata.labels || return 1; done; }
[ "$(kubectl get nodes -l disk -o jsonpath='{.items[*].metadata.name}') $(kubectl get nodes -l topology.kubernetes.io/zone=east -o jsonpath='{.items[*].metadata.name}')" = 'worker-1 worker-3 worker-1 worker-2' ] && has_labels control-plane worker-{1,2,3}
check 'The node labels are unchanged' '노드 레이블이 그대로입니다' 0
unchanged deployment/billing
check 'The Deployment billing is unchanged' 'billing 디플로이먼트가 그대로입니다' 0
available billing
check 'billing is available' 'billing 디플로이먼트가 사용 가능합니다' 0
