k get networkpolicy api && inside "$CLIENT" curl -fsm 2 "$(field service/api .spec.clusterIP)" && allows ingress "$NS/app=api" "$NS/app=$CLIENT 8080"
check "The policy api admits $CLIENT" "api 폴리시가 $CLIENT 파드를 허용합니다" 1
allows_only ingress "$NS/app=api" "$NS/app=$CLIENT 8080"
check 'No other client or port is allowed' '다른 클라이언트나 포트는 허용되지 않습니다' 2
unchanged deployment/api
check 'The Deployment api is unchanged' 'api 디플로이먼트가 그대로입니다' 0
report_extras networkpolicies
