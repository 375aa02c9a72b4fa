address=$(k get service public-nginx -o jsonpath='{.spec.clusterIP}')

[ "$(curl -sm 2 "$address/$PREFIX/healthz")" = ok ] && curl -sm 2 "$address/$PREFIX/" | grep '^shop 1 on stock'
check 'stock receives the requests without the prefix' 'stock이 접두사 없이 요청을 받습니다' 3
kubectl -n inventory get referencegrants -o json | jq -e --arg ns "$NS" '.items | length > 0 and all(.[].spec; all(.from[]; .kind == "HTTPRoute" and .namespace == $ns) and all(.to[]; .kind == "Service" and .name == "stock"))'
check 'The permission covers only this reference' '이 참조만 허용되어 있습니다' 2
headers=$(curl -sim 2 "$address/blog/news")
echo "$headers" | grep '^HTTP.* 301' && echo "$headers" | grep -i '^location: .*//blog.example.com'
check '/blog redirects permanently' '/blog가 영구 리다이렉트됩니다' 2
[ "$(curl -sm 2 "$address/cart") $(curl -sm 2 "$address/blogger")" = 'home home' ]
check 'Other paths reach home' '다른 경로는 home으로 갑니다' 0
unchanged deployment/home
check 'The Deployment home is unchanged' 'home 디플로이먼트가 그대로입니다' 0
for path in $(routed_paths httproutes); do
  case $path in
    "/$PREFIX" | "/$PREFIX"/* | /blog | /blog/*) expected=0 ;;
    *) expected=1 ;;
  esac
  [ "$(curl -sm 2 "$address$path" | grep -cx home)" != $expected ]
  extra_setting HTTPRoute "routes $path wrongly" "$path 경로를 잘못 라우팅합니다"
done
holds httproute/shop 'any(.spec.rules[].matches; length > 0 and all(.method))'
extra_setting HTTPRoute/shop 'has a rule for only some HTTP methods' '일부 HTTP 메서드에만 적용되는 규칙이 있습니다'
