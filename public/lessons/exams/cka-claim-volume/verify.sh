holds pvc/reports ".spec.resources.requests.storage == \"${SIZE}Gi\""
check "The claim requests ${SIZE}Gi" "클레임이 ${SIZE}Gi 용량을 요청합니다" 1
holds pvc/reports '.status.phase == "Bound" and .spec.volumeName == "reports"'
check 'It is bound to the volume reports' 'reports 볼륨에 바인딩되었습니다' 3
kept pv/reports '.spec | [.storageClassName, .capacity, .accessModes]'
check 'The volume keeps its class, capacity and access modes' '볼륨의 클래스, 용량, 접근 모드가 그대로입니다' 0
