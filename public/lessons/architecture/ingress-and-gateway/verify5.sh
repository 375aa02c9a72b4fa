[[ $(kubectl get httproute shop -o jsonpath='{..backendRefs[*].name}') = *shop-v3* ]]
check 'Apply the weights' '가중치 적용'
[ "$FAILED" -ge 15 ]
eventually 'Watch the requests for a while' '요청을 잠시 지켜보기'
