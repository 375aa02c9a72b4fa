address=$(k get service portal-nginx -o jsonpath='{.spec.clusterIP}')
get() { [ -n "$address" ] && curl -ksm 2 --resolve "$HOST:443:$address" "https://$HOST$1"; }

k get gateway portal -o json | jq -e --arg host "$HOST" 'any(.spec.listeners[]; .port == 443 and .hostname == $host and .tls.certificateRefs[0].name == "portal-cert")' && get /
check 'The Gateway serves HTTPS with the host and certificate of the Ingress' '게이트웨이가 인그레스의 호스트와 인증서로 HTTPS를 제공합니다' 2
k get httproute portal && [ "$(get /about) $(get /apiary)" = 'site site' ]
check 'The site is routed as before' '사이트가 이전과 같이 라우팅됩니다' 1
k get httproute portal && [ "$(get /api) $(get /api/orders)" = 'api api' ]
check 'The API is routed as before' 'API가 이전과 같이 라우팅됩니다' 2
[ "$(get /status) $(get /status/history)" = 'status site' ]
check 'The status page is routed as before' '상태 페이지가 이전과 같이 라우팅됩니다' 2
[ "$(k get ingress -o name | grep -c '/portal$')" = 0 ]
check 'The Ingress portal is deleted' 'portal 인그레스가 삭제되었습니다' 1
unchanged deployment/site
check 'The Deployment site is unchanged' 'site 디플로이먼트가 그대로입니다' 0
unchanged deployment/api
check 'The Deployment api is unchanged' 'api 디플로이먼트가 그대로입니다' 0
unchanged deployment/status
check 'The Deployment status is unchanged' 'status 디플로이먼트가 그대로입니다' 0
available site api status
check 'site, api and status are available' 'site, api, status 디플로이먼트가 사용 가능합니다' 0
k get ingress reports
check 'The Ingress reports exists' 'reports 인그레스가 있습니다' 0
for path in $(routed_paths httproutes); do
  case $path in
    /api | /api/*) backend=api ;;
    /status) backend=status ;;
    *) backend=site ;;
  esac
  [ "$(get "$path")" != $backend ]
  extra_setting HTTPRoute "routes $path wrongly" "$path 경로를 잘못 라우팅합니다"
done
holds httproute/portal 'any(.spec.rules[].matches; length > 0 and all(.method))'
extra_setting HTTPRoute/portal 'has a rule for only some HTTP methods' '일부 HTTP 메서드에만 적용되는 규칙이 있습니다'
