claim() { k get pvc "$1" -o jsonpath='{.status.phase} {.spec.volumeName} {.spec.accessModes[*]}'; }
mounted() {
  k get deployment indexer -o json | jq -e --arg claim "$1" --argjson readOnly "$2" '.spec.template.spec | (.volumes[]? | select(.persistentVolumeClaim.claimName == $claim)) as $volume |
    any(.containers[0].volumeMounts[]?; .name == $volume.name and (.mountPath | rtrimstr("/")) == "/" + $claim and (.readOnly or $volume.persistentVolumeClaim.readOnly) == $readOnly)'
}

[ "$(claim journal)" = 'Bound disk-c ReadWriteOncePod' ]
check 'journal is bound for a single pod' 'journal이 파드 하나 전용으로 바인딩되었습니다' 2
[ "$(claim catalog)" = 'Bound disk-d ReadOnlyMany' ]
check 'catalog is bound to the right edition' 'catalog가 올바른 에디션의 볼륨에 바인딩되었습니다' 2
rolled_out indexer 1 && mounted journal false
check 'indexer runs with a writable journal' 'indexer가 쓰기 가능한 journal로 실행됩니다' 1
rolled_out indexer 1 && mounted catalog true
check 'indexer runs with a read-only catalog' 'indexer가 읽기 전용 catalog로 실행됩니다' 2
[ "$(kubectl get pv disk-a disk-b -o jsonpath='{.items[*].status.phase}')" = 'Available Available' ]
check 'The other volumes are available' '나머지 볼륨이 사용 가능합니다' 0
[ "$(field pv '.items[*].metadata.name')" = 'disk-a disk-b disk-c disk-d' ]
check 'No volume was added or deleted' '추가되거나 삭제된 볼륨이 없습니다' 0
holds deployment/indexer 'any(.spec.template.spec.containers[0].volumeMounts[]?; .mountPath == "/catalog" and (.subPath or .subPathExpr))'
extra_setting Deployment/indexer 'mounts only a subdirectory of catalog' 'catalog의 하위 디렉터리만 마운트합니다'
