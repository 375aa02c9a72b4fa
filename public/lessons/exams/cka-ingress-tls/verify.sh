address=$(kubectl -n ingress-nginx get service ingress-nginx-controller -o jsonpath='{.spec.clusterIP}')
get() { curl -sm 2 --resolve "my.example.com:443:$address" "https://my.example.com$1" "${@:2}"; }

[ "$(k get secret my-tls -o jsonpath='{.type} {.data.tls\.crt}')" = "kubernetes.io/tls $(base64 -w0 "/opt/certs/$PAIR.crt")" ]
check 'my-tls holds the valid certificate' 'my-tls에 유효한 인증서가 있습니다' 1
k get ingress my && get / --cacert "/opt/certs/$PAIR.crt"
check 'The host presents that certificate' '호스트가 그 인증서를 제시합니다' 2
curl -sim 2 -H 'Host: my.example.com' "$address" | grep -i '^location: https://my.example.com'
check 'HTTP redirects to HTTPS' 'HTTP가 HTTPS로 리다이렉트됩니다' 1
[ "$(get /files -k) $(get /files/a.pdf -k) $(get /filesystem -k) $(get /settings -k)" = 'files files account account' ]
check 'Each path reaches its Service' '각 경로가 해당 서비스로 전달됩니다' 3
unchanged deployment/account
check 'The Deployment account is unchanged' 'account 디플로이먼트가 그대로입니다' 0
unchanged deployment/files
check 'The Deployment files is unchanged' 'files 디플로이먼트가 그대로입니다' 0
unchanged deployment/status
check 'The Deployment status is unchanged' 'status 디플로이먼트가 그대로입니다' 0
[ "$(curl -sm 2 -H 'Host: status.example.com' "$address")" = status ]
check 'status answers over plain HTTP' 'status가 일반 HTTP로 응답합니다' 0
for path in $(routed_paths ingresses); do
  case $path in
    /files | /files/*) backend=files ;;
    *) backend=account ;;
  esac
  [ "$(get "$path" -k)" != $backend ]
  extra_setting Ingress "routes $path wrongly" "$path 경로를 잘못 라우팅합니다"
done
