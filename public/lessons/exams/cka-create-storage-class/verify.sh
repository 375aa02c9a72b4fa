[ "$(field "storageclass/$CLASS" .provisioner)" = rancher.io/local-path ]
check 'The class has the provisioner' '클래스에 해당 프로비저너가 지정되었습니다' 1
[ "$(field "storageclass/$CLASS" .reclaimPolicy)" = Retain ]
check 'Its volumes outlive their claims' '클레임을 삭제해도 볼륨이 유지됩니다' 1
[ "$(field "storageclass/$CLASS" .volumeBindingMode)" = WaitForFirstConsumer ]
check 'Provisioning waits for a pod' '프로비저닝이 파드를 기다립니다' 1
! field "storageclass/$CLASS" .metadata.annotations | grep -F 'is-default-class":"true"'
check 'It is not the default class' '기본 클래스가 아닙니다' 0
holds "storageclass/$CLASS" "$(kubectl get nodes -o json | jq -c '[.items[].metadata.labels]')"' as $nodes | .allowedTopologies != null and all($nodes[] as $labels | .allowedTopologies[] | all(.matchLabelExpressions[]?; $labels[.key] as $value | any(.values[]; . == $value)); not)'
extra_setting "StorageClass/$CLASS" 'has allowedTopologies that match no node' 'allowedTopologies와 일치하는 노드가 없습니다'
