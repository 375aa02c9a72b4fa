holds pod/docs '.spec.containers[0] | .readinessProbe.httpGet as $get | $get.path == "/index.html" and ($get.port == 80 or any(.ports[]?; .name == $get.port and .containerPort == 80))'
check 'The readiness probe requests /index.html on port 80' '준비성 프로브가 80 포트의 /index.html을 요청합니다' 2
[ "$(field pod/docs '.spec.containers[0].readinessProbe.periodSeconds')" = "$PERIOD" ]
check "It runs every $PERIOD seconds" "${PERIOD}초마다 실행됩니다" 1
holds pod/docs '.spec.containers[0].image == "nginx:1.27" and any(.status.conditions[]; .type == "Ready" and .status == "True")'
check 'docs has a ready container of nginx:1.27' 'docs의 nginx:1.27 컨테이너가 준비되었습니다' 1
unchanged deployment/billing
check 'The Deployment billing is unchanged' 'billing 디플로이먼트가 그대로입니다' 0
report_extras pod/docs
