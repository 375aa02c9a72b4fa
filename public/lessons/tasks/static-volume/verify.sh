holds "pv/$NAME" ".spec | [.capacity.storage, .hostPath.path, .storageClassName] == [\"$SIZE\", \"/srv/$NAME\", \"manual\"]"
check 'The volume is as described' '볼륨이 조건에 맞습니다'
[ "$(kubectl get pvc "$NAME" -o jsonpath='{.spec.volumeName}')" = "$NAME" ]
check 'The claim is bound to it' '클레임이 그 볼륨에 바인딩되었습니다'
holds pod/viewer "(.spec.volumes[] | select(.persistentVolumeClaim.claimName == \"$NAME\").name)"' as $name | any(.spec.containers[0].volumeMounts[]; .name == $name and .mountPath == "/data")' && kubectl exec viewer -- test -d /data
check 'viewer has the claim at /data' 'viewer의 /data에 클레임이 마운트되었습니다'
