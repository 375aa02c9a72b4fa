[ "$(answer memory.txt | sed 's|^pod/||')" = "$HEAVY" ]
check 'memory.txt names the right pod' 'memory.txt에 올바른 파드가 적혀 있습니다' 2
[ "$(answer cpu.txt)" = compress ]
check 'cpu.txt names the right container' 'cpu.txt에 올바른 컨테이너가 적혀 있습니다' 2
rolled_out media && holds deployment/media 'any(.spec.template.spec.containers[]; .name == "compress" and .resources.requests.cpu == "100m" and .resources.limits.cpu == "200m")'
check 'That container runs with its request and limit' '해당 컨테이너가 요청량과 제한을 적용받아 실행됩니다' 2
holds deployment/media 'any(.spec.template.spec.containers[]; .name == "app" and .resources.limits == null)'
check 'No other container is limited' '다른 컨테이너는 제한되지 않았습니다' 0
unchanged deployment/billing
check 'The Deployment billing is unchanged' 'billing 디플로이먼트가 그대로입니다' 0
available billing
check 'billing is available' 'billing 디플로이먼트가 사용 가능합니다' 0
