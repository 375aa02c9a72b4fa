[ -z "$(kubectl get configmap by-file -o jsonpath='{.data.size}')" ]
check 'size is removed' 'size가 삭제되었습니다'
[ "$(kubectl get configmap by-file -o jsonpath='{.data.owner}')" = ops ]
check 'owner is kept' 'owner가 남아 있습니다'
