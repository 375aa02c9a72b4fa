bound() { holds "pvc/data-broker-$1" "[.status.phase, .spec.storageClassName, .status.capacity.storage, .spec.accessModes[]] | join(\" \") == \"Bound $CLASS $SIZE ReadWriteOnce\""; }
mounted() { k get pod "broker-$1" -o json | jq -e --arg claim "data-broker-$1" '(.spec.volumes[] | select(.persistentVolumeClaim.claimName == $claim) | .name) as $volume | any(.spec.containers[0].volumeMounts[]; .name == $volume and (.mountPath | rtrimstr("/")) == "/data") and .status.containerStatuses[0].ready'; }

holds "storageclass/$CLASS" '.provisioner == "rancher.io/local-path" and .volumeBindingMode == "WaitForFirstConsumer"'
check 'The class provisions a local volume only once a pod needs it' '클래스가 파드에 필요할 때만 로컬 볼륨을 프로비저닝합니다' 1
holds "storageclass/$CLASS" '.reclaimPolicy == "Retain"'
check 'The class retains its volumes' '클래스가 볼륨을 보존합니다' 1
bound 0 && bound 1
check 'Each replica has a bound claim as specified' '레플리카마다 조건에 맞는 클레임이 바인딩되었습니다' 3
mounted 0 && mounted 1
check 'Both pods are ready with their claim at /data' '두 파드가 클레임을 /data에 마운트하고 준비되었습니다' 2
[ "$(kubectl get storageclass | awk '/\(default\)/ {print $1}')" = local-path ]
check 'local-path is still the only default class' 'local-path가 여전히 유일한 기본 클래스입니다' 0
unchanged deployment/billing
check 'The Deployment billing is unchanged' 'billing 디플로이먼트가 그대로입니다' 0
available billing
check 'billing is available' 'billing 디플로이먼트가 사용 가능합니다' 0
report_extras pod/broker-{0,1}
