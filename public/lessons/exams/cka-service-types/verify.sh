get() { k exec console -- wget -qO- -T 1 "$1"; }

curl -fsm 1 "worker-1:$PORT" | grep 'Hostname: edge'
check "edge answers on node port $PORT" "edge가 노드 포트 $PORT에서 응답합니다" 1
[ "$(k get service edge -o jsonpath='{.spec.externalTrafficPolicy}')" = Local ]
check 'edge preserves client addresses' 'edge가 클라이언트 주소를 유지합니다' 1
[ "$(k get service rates -o jsonpath='{.spec.type}') $(get rates)" = 'ExternalName tariffs' ]
check 'rates is an alias for tariffs' 'rates가 tariffs의 별칭입니다' 2
[ "$(k get service legacy -o jsonpath='{.spec.selector}')$(get legacy)" = legacy ]
check 'legacy reaches the server without a selector' 'legacy가 셀렉터 없이 서버에 연결됩니다' 3
get 10.96.0.80
check 'edge keeps its cluster IP' 'edge의 클러스터 IP가 그대로입니다' 0
unchanged deployment/edge
check 'The Deployment edge is unchanged' 'edge 디플로이먼트가 그대로입니다' 0
