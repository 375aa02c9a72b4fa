IFS='|' read -r containers request limit <<<"$(kubectl get deployment cart -o jsonpath='{..containers[*].name}|{..containers[?(@.name=="logs")].resources.requests.cpu}|{..containers[?(@.name=="logs")].resources.limits.cpu}')"
IFS='|' read -r type scaled use <<<"$(kubectl get hpa cart -o jsonpath='{.spec.metrics[0].type}|{.status.lastScaleTime}|{.status..averageUtilization}')"
request=${request:-$limit}
[ "$type" = Resource ] && [ -z "$scaled" ] && [ -n "$use" ] && [ "$RECENTLY_FAILED" -gt 0 ] && [[ $request != *m || ${request%m} -gt 25 ]]
mistake 'The request of logs is so large that the overloaded pod looks idle. That container uses almost no CPU.' 'logs의 요청이 너무 커서 과부하 상태인 파드가 한가해 보입니다. 이 컨테이너는 CPU를 거의 쓰지 않습니다.'
[[ $containers = *logs* ]] && [[ -n $request || $type = ContainerResource ]]
check 'The autoscaler has what it needs' '오토스케일러에 필요한 정보 채우기'
[ -n "$scaled" ] && [ "$RECENTLY_FAILED" = 0 ]
eventually 'It adds pods, and no request fails' '파드 증가와 요청 실패 해소'
if [ "$type" = ContainerResource ] || [ "$(grep -c resources ~/cart.yaml)" -ge 2 ]; then fact saved; else fact unsaved; fi
