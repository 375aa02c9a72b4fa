address=$(kubectl -n edge get service shared-nginx -o jsonpath='{.spec.clusterIP}')
get() { curl -sm 2 -H 'Host: app.example.com' -H "X-Tester: $2" "$address$1"; }
# The proxy picks at random, so requests show that both backends answer, and the route gives the exact ratio.
both_answer() {
  local first=$(get /api/items off) other
  for _ in $(seq 200); do
    other=$(get /api/items off)
    [ "$other" = "$first" ] || break
  done
  [[ $first/$other =~ ^(current/next|next/current)$ ]]
}

[ "$(for _ in 1 2 3 4 5; do get /api/items on; done | sort -u)" = next ]
check 'API requests of testers go to next' '테스터의 API 요청이 next로 전달됩니다' 2
get /api/items off | grep -Ex 'current|next' && k get httproute release -o json | jq -e --argjson share "$SHARE" '
  def weight(name): [.backendRefs[]? | select(.name == name) | .weight // 1] | add // 0;
  any(.spec.rules[]; any(.matches[]; (.path.value | startswith("/api")) and .headers == null) and weight("next") > 0 and weight("next") * (100 - $share) == weight("current") * $share)' && both_answer
check "next receives $SHARE% of the other API requests" "그 밖의 API 요청 중 $SHARE%가 next로 전달됩니다" 3
[ "$(get /about on) $(get / off)" = 'pages pages' ]
check 'Other paths go to pages' '다른 경로가 pages로 전달됩니다' 2
NS=edge unchanged gateway/shared
check 'The Gateway is unchanged' '게이트웨이가 그대로입니다' 0
unchanged deployment/{current,next,pages} && NS=edge unchanged deployment/help
check 'The Deployments are unchanged' '디플로이먼트가 그대로입니다' 0
[ "$(curl -sm 2 -H 'Host: help.example.com' "$address")" = help ]
check 'help.example.com works' 'help.example.com이 동작합니다' 0
for path in $(routed_paths httproutes); do
  case $path in
    /api | /api/*) backends='next (current|next)' ;;
    *) backends='pages pages' ;;
  esac
  ! [[ "$(get "$path" on) $(get "$path" off)" =~ $backends ]]
  extra_setting HTTPRoute "routes $path wrongly" "$path 경로를 잘못 라우팅합니다"
done
holds httproute/release '.spec.hostnames != ["app.example.com"]'
extra_setting HTTPRoute/release 'also claims other hosts on the shared Gateway' '공유 게이트웨이의 다른 호스트까지 차지합니다'
holds httproute/release 'any(.spec.rules[].matches; length > 0 and all(.method))'
extra_setting HTTPRoute/release 'has a rule for only some HTTP methods' '일부 HTTP 메서드에만 적용되는 규칙이 있습니다'
