[ "$(kubectl get pods -l app=shop -o name | wc -l)" -lt 3 ]
check 'A pod is deleted' '파드 하나를 삭제합니다'
ran_ok '(get|describe) (endpoint|ep)'
check 'You have listed the addresses' '주소를 조회합니다'
[ "$FAILED" -gt 30 ]
eventually 'Some requests go by' '요청을 잠시 지켜봅니다'
