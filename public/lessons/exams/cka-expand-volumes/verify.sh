[ "$(kubectl get storageclass network-disk -o jsonpath='{.allowVolumeExpansion}')" = true ]
check 'The class allows expansion' '클래스가 확장을 허용합니다' 1
holds pvc/data-metrics-0 ".status.capacity.storage == \"$SIZE\"" && holds pvc/data-metrics-1 ".status.capacity.storage == \"$SIZE\""
check "Both claims have a capacity of $SIZE" "두 클레임의 용량이 $SIZE입니다" 3
holds statefulset/metrics ".spec.volumeClaimTemplates[0].spec.resources.requests.storage == \"$SIZE\" and .status.readyReplicas == 2"
check 'The StatefulSet gives new replicas that size' '스테이트풀셋이 새 레플리카에 그 크기를 줍니다' 3
k exec metrics-0 -- ls /data/samples && k exec metrics-1 -- ls /data/samples
check 'The pods have their data' '파드의 데이터가 보존되어 있습니다' 0
k exec metrics-0 -- ls /tmp/started && k exec metrics-1 -- ls /tmp/started
check 'The pods kept running' '파드가 계속 실행되었습니다' 0
unchanged deployment/billing
check 'The Deployment billing is unchanged' 'billing 디플로이먼트가 그대로입니다' 0
available billing
check 'billing is available' 'billing 디플로이먼트가 사용 가능합니다' 0
