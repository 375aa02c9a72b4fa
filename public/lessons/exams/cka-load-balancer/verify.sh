address=$(field service/public '.status.loadBalancer.ingress[0].ip')

[ "$(field service/public .spec.type)" = LoadBalancer ]
check 'public is a LoadBalancer Service' 'public이 LoadBalancer 서비스입니다' 1
[ -n "$address" ] && curl -fsm 2 "$address:$PORT" | grep shop && survives_rollout public
check "store responds on port $PORT of the external address, also after a rollout" "롤아웃 후에도 외부 주소의 $PORT 포트에서 store가 응답합니다" 2
[ -n "$address" ] && [ "$(answer address.txt)" = "$address" ]
check 'The answer has the external address' '답안에 외부 주소가 적혀 있습니다' 1
unchanged deployment/store
check 'The Deployment store is unchanged' 'store 디플로이먼트가 그대로입니다' 0
holds service/public '.spec.loadBalancerSourceRanges | length > 0 and index("0.0.0.0/0") == null'
extra_setting Service/public 'blocks clients with loadBalancerSourceRanges' 'loadBalancerSourceRanges로 클라이언트를 차단합니다'
