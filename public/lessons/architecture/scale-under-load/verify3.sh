scaled=$(kubectl get events --field-selector reason=ScalingReplicaSet -o jsonpath='{..message}' | grep -o 'Scaled down replica set shop-[a-z0-9]* from [3-8] to [12]')
[ -n "$scaled" ] && did 'ok \S+ kubectl (.* )?(apply|replace)'
check 'The manifest is applied' '매니페스트 적용'
[ -n "$scaled" ] && [ "$(kubectl get deployment shop -o jsonpath='{.status.readyReplicas}')" -ge 4 ] && [ "$RECENTLY_FAILED" = 0 ]
eventually 'The cluster settles' '클러스터 안정화'
fact failed "$FAILED"
