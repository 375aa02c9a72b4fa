[ "$(kubectl get storageclass "$CLASS" -o jsonpath='{.provisioner} {.volumeBindingMode} {.reclaimPolicy}')" = 'rancher.io/local-path WaitForFirstConsumer Retain' ]
check 'The class provisions local volumes and retains them' '클래스가 로컬 볼륨을 프로비저닝하고 보존합니다'
[ "$(kubectl get storageclass | awk '/\(default\)/ {print $1}')" = "$CLASS" ]
check 'It is the only default' '유일한 기본 클래스입니다'
holds "storageclass/$CLASS" "$(kubectl get nodes -o json | jq -c '[.items[].metadata.labels]')"' as $nodes | .allowedTopologies != null and all($nodes[] as $labels | .allowedTopologies[] | all(.matchLabelExpressions[]?; $labels[.key] as $value | any(.values[]; . == $value)); not)'
extra_setting "StorageClass/$CLASS" 'has allowedTopologies that match no node' 'allowedTopologies와 일치하는 노드가 없습니다'
