! kubectl get node worker-1
check 'worker-1 is gone' 'worker-1 제거'
[ "$FAILED" -gt 1000 ] && kubectl get events --field-selector reason=FailedCreate -o name | grep -q shop
eventually 'Almost two minutes pass' '2분 가까이 지켜보기'
fact pods "$(kubectl get pods -l app=shop -o name | wc -l)" failed "$FAILED"
