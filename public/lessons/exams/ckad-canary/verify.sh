canaries=$((SHARE / 20))
rolled_out search-canary && holds deployment/search-canary '.spec.template | .metadata.labels.app == "search" and .metadata.labels.track == "canary" and .spec.containers[0].image == "example/shop:2"'
check 'The canary runs version 2' '카나리가 버전 2를 실행합니다' 2
[ "$(field deployment/search .status.availableReplicas) $(field deployment/search-canary .status.availableReplicas)" = "$((5 - canaries)) $canaries" ]
check 'Five pods run in the right ratio' '파드 다섯 개가 올바른 비율로 실행됩니다' 2
endpoints=$(serving search)
[ "$(grep -c ^search-canary- <<< "$endpoints") $(wc -l <<< "$endpoints")" = "$canaries 5" ] && inside billing curl -fsm 2 search && survives_rollout search
check "The canary has $SHARE% of the endpoints" "카나리가 엔드포인트의 $SHARE%를 차지합니다" 3
[ "$(field quota/pods .spec.hard.pods)" = 6 ] && unchanged quota/pods
check 'The quota is unchanged' '쿼터가 그대로입니다' 0
holds deployment/search '.spec.template.spec.containers[0].image == "example/shop:1"' && kept deployment/search .spec.template
check 'The pod template of search is unchanged' 'search의 파드 템플릿이 그대로입니다' 0
unchanged deployment/billing
check 'The Deployment billing is unchanged' 'billing 디플로이먼트가 그대로입니다' 0
available billing
check 'billing is available' 'billing 디플로이먼트가 사용 가능합니다' 0
report_extras deployment/search-canary
holds service/search '.spec.sessionAffinity == "ClientIP"'
extra_setting Service/search 'sends all requests of a client to one pod' '한 클라이언트의 모든 요청을 파드 하나로 보냅니다'
