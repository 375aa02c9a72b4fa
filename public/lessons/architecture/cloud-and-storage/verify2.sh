kubectl get pvc orders
check 'Create the claim orders' 'orders 클레임 만들기'
[ "$(kubectl get pods -l app=shop -o jsonpath='{..claimName} {..containerStatuses[0].ready}')" = 'orders true' ]
eventually 'The shop runs with its disk' 'shop이 디스크와 함께 실행'
fact claim "$(kubectl get pvc orders -o jsonpath='{.spec.storageClassName} {.status.capacity.storage} {.spec.volumeName}')"
