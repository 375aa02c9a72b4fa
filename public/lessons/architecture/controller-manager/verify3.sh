pods=$(kubectl get pods -l app=shop -o name | wc -l)
[ "$pods" -lt 3 ]
check 'A pod is deleted' '파드 하나 삭제'
did 'delete pods' 'read (endpoints|endpointslices)'
check 'You have listed the addresses' '주소 조회'
[ "$FAILED" -gt 30 ]
eventually 'Some requests go by' '요청을 잠시 지켜보기'
addresses=$(kubectl get endpointslices -l kubernetes.io/service-name=shop -o jsonpath='{..addresses[0]}' | wc -w)
fact pods "$pods" addresses "$addresses" failed "$FAILED"
