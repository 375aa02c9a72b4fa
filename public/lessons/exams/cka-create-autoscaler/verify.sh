holds hpa/search '.spec.scaleTargetRef | .kind == "Deployment" and .name == "search"'
check 'The autoscaler targets the Deployment search' '오토스케일러의 대상이 search 디플로이먼트입니다' 1
holds hpa/search ".spec.minReplicas == 2 and .spec.maxReplicas == $MAX"
check "Its range is 2 to $MAX replicas" "레플리카 범위가 2개에서 ${MAX}개입니다" 1
holds hpa/search "[.spec.metrics[].resource | [.name, .target.averageUtilization]] == [[\"cpu\", $TARGET]]"
check "Its target is $TARGET% CPU utilization" "목표 CPU 사용률이 $TARGET%입니다" 1
kept deployment/search .spec.template.spec.containers
check 'The containers are unchanged' '컨테이너가 그대로입니다' 0
