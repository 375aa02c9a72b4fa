[ "$(kubectl get pvc data -o jsonpath='{.spec.volumeName}')" = disk ]
check 'The claim is bound to disk' '클레임이 disk에 바인딩되었습니다'
[ "$(kubectl get deployment "$APP" -o jsonpath='{.status.readyReplicas}')" = 1 ]
check 'The pod is ready' '파드가 준비되었습니다'
[ "$(kubectl get pv disk -o jsonpath='{.spec.storageClassName} {.spec.accessModes[*]} {.spec.capacity.storage}')" = 'manual ReadWriteOnce 2Gi' ]
check 'The volume is unchanged' '볼륨이 변경되지 않았습니다' 0
