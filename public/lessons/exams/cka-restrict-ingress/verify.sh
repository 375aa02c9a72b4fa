reaches() { kubectl -n "$1" exec "$2" -- wget -qO- -T 1 "ledger.$NS:$3"; }
blocked() { kubectl -n "$1" get pod "$2" && ! reaches "$@"; }

blocked "$NS" batch 8080 && blocked "$NS" batch "$PORT"
check 'Other pods in the namespace are blocked' '네임스페이스의 다른 파드가 차단됩니다' 2
blocked monitoring dashboard 8080 && blocked monitoring dashboard "$PORT"
check 'Other pods in monitoring are blocked' 'monitoring의 다른 파드가 차단됩니다' 3
blocked "$NS" api "$PORT" && blocked monitoring scraper 8080
check 'Each client is limited to its port' '각 클라이언트가 자기 포트로 제한됩니다' 2
allows_only ingress "$NS/app=ledger" "$NS/role=api 8080" "monitoring/role=scraper $PORT"
check 'No other pod or address is admitted on any port' '그 밖의 파드나 주소는 어떤 포트로도 허용되지 않습니다' 3
reaches "$NS" api 8080 && reaches monitoring scraper "$PORT" && allows ingress "$NS/app=ledger" "$NS/role=api 8080" "monitoring/role=scraper $PORT"
check 'The permitted clients reach ledger' '허용된 클라이언트가 ledger에 접속합니다' 0
kubectl -n monitoring exec dashboard -- wget -qO- -T 1 "portal.$NS" && allows ingress "$NS/app=portal" '*/ 5678'
check 'portal is reachable from all namespaces' '모든 네임스페이스에서 portal에 접속할 수 있습니다' 0
unchanged networkpolicy/default-deny
check 'The NetworkPolicy default-deny is unchanged' 'default-deny 네트워크폴리시가 그대로입니다' 0
unchanged deployment/ledger
check 'The Deployment ledger is unchanged' 'ledger 디플로이먼트가 그대로입니다' 0
unchanged deployment/portal
check 'The Deployment portal is unchanged' 'portal 디플로이먼트가 그대로입니다' 0
unchanged pod/{api,batch} && NS=monitoring unchanged pod/{scraper,dashboard}
check 'The client pods are unchanged' '클라이언트 파드가 그대로입니다' 0
report_extras networkpolicies
