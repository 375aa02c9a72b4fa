holds job/upload 'any(.spec.template.spec.initContainers[]; .name == "prepare" and .restartPolicy == null)' && k logs job/upload -c upload | grep -q "uploaded batch-$BATCH"
check 'upload reads the batch that prepare wrote' 'upload가 prepare가 쓴 배치를 읽습니다' 2
holds job/upload 'any(.spec.template.spec.initContainers[]; .name == "prepare" and .image == "busybox:1.36")'
check 'prepare uses busybox:1.36' 'prepare가 busybox:1.36 이미지를 사용합니다' 1
holds job/upload 'any(.spec.template.spec.initContainers[]; .name == "proxy" and .restartPolicy == "Always")'
check 'proxy runs beside upload and stops with it' 'proxy가 upload와 함께 실행되고 함께 중지됩니다' 2
[ "$(field job/upload .status.succeeded)" = 1 ]
check 'The Job is complete' '잡이 완료되었습니다' 2
unchanged deployment/billing
check 'The Deployment billing is unchanged' 'billing 디플로이먼트가 그대로입니다' 0
available billing
check 'billing is available' 'billing 디플로이먼트가 사용 가능합니다' 0
! k get job upload || kept job/upload '.spec.template.spec.containers[] | select(.name == "upload") | .command, .args'
check 'upload keeps its command' 'upload의 명령이 그대로입니다' 0
