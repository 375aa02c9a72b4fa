volume=$(kubectl get pv -o jsonpath='{..persistentVolumeReclaimPolicy}')
[ -z "$volume" ]
mistake 'The claim went with the pod, and the policy Delete destroyed the disk. The volume must be changed first.' '파드와 함께 클레임이 사라졌고, Delete 정책에 따라 디스크도 삭제되었습니다. 볼륨을 먼저 바꿔야 합니다.'
[[ $volume = *Retain* ]]
check 'The disk will outlive its claim' '클레임이 사라져도 디스크가 남게 하기'
[ -z "$(kubectl get pvc orders --ignore-not-found -o jsonpath='{.metadata.deletionTimestamp}')" ] &&
  [ -z "$(kubectl get pods -l app=shop -o jsonpath='{..annotations.example\.com/old}')" ]
check 'The old pod and its claim are gone' '이전 파드와 클레임 제거'
