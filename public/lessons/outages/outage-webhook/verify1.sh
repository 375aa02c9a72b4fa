! kubectl get node worker-1
check 'The Node worker-1 is deleted' 'worker-1 노드 오브젝트 삭제'
[ "$FAILED" -gt 1000 ] && kubectl get events --field-selector reason=FailedCreate -o name | grep -q shop
eventually 'Almost two minutes pass' '2분 가까이 지켜보기'
fact pods "$(kubectl get pods -l app=shop -o name | wc -l)" failed "$FAILED"
