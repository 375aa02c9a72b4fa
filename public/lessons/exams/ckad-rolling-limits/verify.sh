# Version 2 listens after 10 seconds. Timestamps are whole seconds, so each difference may be one too small.
# Filters the times at which the pods of version 2 were created, started and became ready, oldest first.
times() {
  holds pods '[.items[] | select(.spec.containers[0].image == "example/shop:2" and .status.containerStatuses[0].ready) | {
    created: .metadata.creationTimestamp,
    started: .status.containerStatuses[0].state.running.startedAt,
    ready: (.status.conditions[] | select(.type == "Ready").lastTransitionTime)
  } | map_values(fromdate)] | sort_by(.created) | '"$1"
}

limit() { holds deployment/tickets '.spec.replicas == 3 and (.spec.strategy.rollingUpdate | def pods: if type == "string" then (rtrimstr("%") | tonumber) * 3 / 100 else . end; '"$1)"; }
limit '(.maxUnavailable | pods | floor) == 0'
check 'Updates keep the capacity' '업데이트가 처리 용량을 유지합니다' 1
limit '(.maxSurge | pods | ceil) == 1'
check 'Updates surge as far as the quota allows' '업데이트가 쿼터가 허용하는 만큼 파드를 추가합니다' 1
holds deployment/tickets ".spec.minReadySeconds == $WAIT"' and .spec.template.spec.containers[0].readinessProbe.httpGet.path == "/healthz"' && times 'any(.[]; .ready - .started >= 9)'
check 'New pods must prove their health first' '새 파드는 먼저 정상임을 확인받습니다' 2
holds replicasets 'all(.items[].spec.template.spec.containers[0]; .image != "example/shop:2" or .readinessProbe != null)' && rolled_out tickets && holds deployment/tickets '.spec.template.spec.containers[0].image == "example/shop:2"' && times "length == 3 and ([.[1].created - .[0].ready, .[2].created - .[1].ready] | min) >= $WAIT - 1"
check 'Version 2 was rolled out one available pod at a time' '버전 2가 파드 하나씩, 사용 가능해진 뒤에 롤아웃되었습니다' 2
holds replicasets 'any(.items[]; .spec.replicas > 0 and .spec.template.spec.containers[0].image == "example/shop:2" and .metadata.annotations["kubernetes.io/change-cause"] == "Release 2")'
check 'The history has the change cause' '이력에 변경 사유가 있습니다' 1
[ "$(field quota/pods .spec.hard.pods)" = 5 ] && unchanged quota/pods
check 'The quota is unchanged' '쿼터가 그대로입니다' 0
unchanged deployment/billing
check 'The Deployment billing is unchanged' 'billing 디플로이먼트가 그대로입니다' 0
available billing
check 'billing is available' 'billing 디플로이먼트가 사용 가능합니다' 0
