[ "$(kubectl get nodes worker-1 worker-2 -o jsonpath='{..unschedulable}')" = 'true true' ] && kubectl get events --field-selector reason=Killing -o name | grep -q shop
check 'You drain worker-1 and worker-2' 'worker-1과 worker-2 드레인'
[ "$(kubectl get pods -l app=shop -o jsonpath='{..nodeName} {..ready}')" = 'worker-3 worker-3 true true' ] && [ "$RECENTLY_FAILED" = 0 ]
eventually 'Both pods are ready on worker-3' '두 파드가 worker-3에서 준비 완료'
fact failed "$FAILED" $FAILURE_CAUSES
