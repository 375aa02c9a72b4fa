address=$(kubectl -n ingress-nginx get service ingress-nginx-controller -o jsonpath='{.spec.clusterIP}')
get() { curl -sm 2 -H "Host: $1.$SITE.example.com" "$address$2" "${@:3}"; }
code() { get "$@" -o /dev/null -w '%{http_code}'; }

[ "$(get acme /) $(get new-customer /profile/photo)" = 'account account' ]
check 'Every customer host goes to account' '모든 고객 호스트가 account로 전달됩니다' 2
[ "$(get globex /status)" = status ] && [ "$(get globex /status/history)" != status ]
check 'Exactly /status goes to status' '정확히 /status만 status로 전달됩니다' 2
[ "$(get admin /users -u ops:lighthouse) $(code admin /users) $(code admin / -u ops:guess)" = 'admin 401 401' ]
check 'The admin host answers only with the password' '관리자 호스트가 비밀번호가 맞을 때만 응답합니다' 3
! for host in www.example.org example.com "$SITE.example.com" acme.other.example.com; do for path in / /status; do curl -sm 2 -u ops:lighthouse -H "Host: $host" "$address$path"; done; done | grep -xE 'account|admin|status'
check 'Other hosts do not reach the Services' '다른 호스트는 서비스에 도달하지 않습니다' 0
unchanged deployment/account
check 'The Deployment account is unchanged' 'account 디플로이먼트가 그대로입니다' 0
unchanged deployment/admin
check 'The Deployment admin is unchanged' 'admin 디플로이먼트가 그대로입니다' 0
unchanged deployment/status
check 'The Deployment status is unchanged' 'status 디플로이먼트가 그대로입니다' 0
[ "$(field services '.items[*].spec.ports[*].port')" = '80 80 8081' ] && unchanged services
check 'The Services are unchanged' '서비스가 그대로입니다' 0
for path in $(routed_paths ingresses); do
  case $path in
    /status) backend=status ;;
    *) backend=account ;;
  esac
  [ "$(get acme "$path") $(code admin "$path")" != "$backend 401" ]
  extra_setting Ingress "routes $path wrongly" "$path 경로를 잘못 라우팅합니다"
done
for host in $(field ingresses '.items[*].spec.rules[*].host' | sed 's/[*]/any/g'); do
  reply=$(curl -sm 2 -u ops:lighthouse -H "Host: $host" "$address")
  case $host in
    "admin.$SITE.example.com") continue ;;
    *".$SITE.example.com") [ "$reply" != account ] ;;
    *) [[ $reply =~ ^(account|admin|status)$ ]] ;;
  esac
  extra_setting Ingress "routes $host wrongly" "$host 호스트를 잘못 라우팅합니다"
done
