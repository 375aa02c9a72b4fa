holds hpa/search '.spec.scaleTargetRef | .kind == "Deployment" and .name == "search"'
check 'The autoscaler targets the Deployment search' '오토스케일러의 대상이 search 디플로이먼트입니다' 1
holds hpa/search ".spec.minReplicas == 2 and .spec.maxReplicas == $MAX"
check "Its range is 2 to $MAX replicas" "레플리카 범위가 2개에서 ${MAX}개입니다" 1
holds hpa/search "[.spec.metrics[].resource | [.name, .target.averageUtilization]] == [[\"cpu\", $TARGET]]"
check "Its target is $TARGET% CPU utilization" "목표 CPU 사용률이 $TARGET%입니다" 1
kept deployment/search .spec.template.spec.containers
check 'The containers are unchanged' '컨테이너가 그대로입니다' 0
report_extras hpa/search
holds hpa '[.items[] | select(.spec.scaleTargetRef.name == "search")] | length > 1'
extra_setting Deployment/search 'has several autoscalers, which disable each other' '오토스케일러가 여러 개여서 모두 동작하지 않습니다'
