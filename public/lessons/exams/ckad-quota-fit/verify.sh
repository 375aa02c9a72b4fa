holds deployment/render ".spec.template.spec.containers[0].resources.requests | .cpu == \"150m\" and .memory == \"${MEMORY}Mi\"" || holds pods '[.items[] | select(.metadata.labels.app == "render") | .spec.containers[0].resources.requests | .cpu + " " + .memory] | unique == ["150m '"$MEMORY"'Mi"]'
check 'Each app container requests its share' '각 app 컨테이너가 자기 몫을 요청합니다' 2
rolled_out render && [ "$(field deployment/render .spec.replicas)" = 3 ]
check 'Three pods are ready' '파드 세 개가 준비되었습니다' 3
[ "$(k get pods -l app=render -o jsonpath='{.items[*].status.qosClass}')" = 'Guaranteed Guaranteed Guaranteed' ]
check 'Their class is Guaranteed' '파드의 클래스가 Guaranteed입니다' 2
holds quota/compute '.spec.hard == {"requests.cpu": "600m", "requests.memory": "'"$((MEMORY * 3 + 100))"'Mi"}' && unchanged quota/compute
check 'The quota is unchanged' '쿼터가 그대로입니다' 0
[ "$(field deployment/render '..initContainers[0].name')" = warm-up ] && kept deployment/render '.spec.template.spec | .initContainers[], .containers[] | .name, .image'
check 'render keeps its containers' 'render의 컨테이너가 그대로 있습니다' 0
unchanged deployment/billing
check 'The Deployment billing is unchanged' 'billing 디플로이먼트가 그대로입니다' 0
available billing
check 'billing is available' 'billing 디플로이먼트가 사용 가능합니다' 0
