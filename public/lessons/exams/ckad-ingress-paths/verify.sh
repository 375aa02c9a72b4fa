address=$(kubectl -n ingress-nginx get service ingress-nginx-controller -o jsonpath='{.spec.clusterIP}')
arrives() {
  reply=$(curl -fsm 2 -H "Host: $SITE.example.com" "$address$1")
  grep -q "^Hostname: $2-" <<< "$reply" && grep -q "^GET $3 " <<< "$reply"
}
arrives / site / && arrives /about/team site /about/team
check 'site gets its paths unchanged' 'site가 경로를 그대로 받습니다' 3
arrives /api/items/7 api /items/7 && arrives /api/cart api /cart
check 'api gets its paths without the prefix' 'api가 접두사 없는 경로를 받습니다' 3
arrives /apiary site /apiary
check '/apiary goes to site' '/apiary가 site로 전달됩니다' 1
unchanged deployment/site
check 'The Deployment site is unchanged' 'site 디플로이먼트가 그대로입니다' 0
unchanged deployment/api
check 'The Deployment api is unchanged' 'api 디플로이먼트가 그대로입니다' 0
[ "$(field services '.items[*].spec.ports[*].port')" = '8000 8000' ] && unchanged services
check 'The Services are unchanged' '서비스가 그대로입니다' 0
NS=ingress-nginx unchanged {deployment,configmap}/ingress-nginx-controller
check 'The controller is unchanged' '컨트롤러가 그대로입니다' 0
for path in $(routed_paths ingresses); do
  case $path in
    /api | /api/) continue ;;
    /api/*) expected="api ${path#/api}" ;;
    *) expected="site $path" ;;
  esac
  ! arrives "$path" $expected
  extra_setting Ingress "routes $path wrongly" "$path 경로를 잘못 라우팅합니다"
done
