reply() { inside planner curl -fsm 2 "$1:8080"; }
[ "$(field service/rates .spec.type)" = ExternalName ] && reply rates | grep -q rates-v2
check 'rates is an alias for rates-v2' 'rates가 rates-v2의 별칭입니다' 2
[ "$(field service/cache .spec.clusterIP)" = None ] && reply cache-0.cache | grep -q cache-0 && reply cache-1.cache | grep -q cache-1
check 'Each cache pod has its own name' '각 cache 파드에 고유한 이름이 있습니다' 3
[ "$(field service/cache-any .spec.clusterIP)" != None ] && [ "$(serving cache-any | sort | xargs)" = 'cache-0 cache-1' ] && reply cache-any
check 'cache-any balances over both pods' 'cache-any가 두 파드에 요청을 분산합니다' 2
unchanged deployment/planner
check 'The Deployment planner is unchanged' 'planner 디플로이먼트가 그대로입니다' 0
unchanged statefulset/cache
check 'The StatefulSet cache is unchanged' 'cache 스테이트풀셋이 그대로입니다' 0
holds service/cache-any '.spec.sessionAffinity == "ClientIP"'
extra_setting Service/cache-any 'sends all requests of a client to one pod' '한 클라이언트의 모든 요청을 파드 하나로 보냅니다'
