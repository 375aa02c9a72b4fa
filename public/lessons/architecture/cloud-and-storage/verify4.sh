claim=$(kubectl get pvc orders --ignore-not-found -o jsonpath='{.metadata.name} {.metadata.deletionTimestamp}')
[ -z "$claim" ]
mistake 'The pod went too, and the disk with it. This step needs the pod to keep running.' '파드까지 사라져서 디스크도 삭제되었습니다. 이 단계에서는 파드가 계속 실행되어야 합니다.'
[[ $claim = 'orders '?* ]]
check 'Delete the claim' '클레임 삭제'
did 'delete persistentvolumeclaims default/orders' 'ok default/shop\S+ .*(/data\S*|orders)'
check 'Look for the order' '주문 찾아보기'
fact policy "$(kubectl get pv -o jsonpath='{.items[?(@.spec.claimRef.name=="orders")].spec.persistentVolumeReclaimPolicy}')"
