[ "$(kubectl get deployment "$APP" -o jsonpath='{.status.readyReplicas}')" = 2 ]
check 'Both pods are ready' '두 파드가 준비되었습니다'
[ -n "$(kubectl get deployment "$APP" -o jsonpath='{..readinessProbe}')" ]
check 'They still have a readiness probe' '준비성 프로브가 그대로 있습니다' 0
