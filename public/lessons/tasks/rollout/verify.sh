[[ "$(kubectl get deployment "$APP" -o jsonpath='{..maxUnavailable}/{..maxSurge}')" =~ ^0%?/(1|25%)$ ]]
check 'The strategy keeps four pods and adds one' '전략이 파드 4개를 유지하고 1개만 추가합니다'
holds pods "[.items[] | select(.metadata.labels.app == \"$APP\").spec.containers[0].image] | length == 4 and unique == [\"nginx:1.28\"]"
check 'All four pods run nginx:1.28' '파드 4개가 모두 nginx:1.28을 실행합니다'
report_extras "deployment/$APP"
