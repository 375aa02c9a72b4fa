holds configmap/portal-env ".data.REGION == \"$REGION\" and .data.THEME == \"dark\"" && field deployment/portal .spec.template | grep -q portal-env && holds deployment/portal 'all(.spec.template.spec.containers[0].env[]?; (.name != "REGION" and .name != "THEME") or .valueFrom.configMapKeyRef.name == "portal-env")' && [ "$(inside portal printenv REGION THEME | xargs)" = "$REGION dark" ]
check 'The container gets its variables from portal-env' '컨테이너가 portal-env에서 환경 변수를 받습니다' 2
holds configmap/portal-notice .immutable
check 'portal-notice is immutable' 'portal-notice가 불변입니다' 1
same_files /opt/portal/notice-v2.txt && same_bytes configmap/portal-notice notice.txt /opt/portal/notice-v2.txt
check 'portal-notice has the content of the file' 'portal-notice에 파일의 내용이 그대로 있습니다' 1
field deployment/portal .spec.template.spec.volumes | grep -q portal-notice && inside portal curl -fsm 2 localhost/notice.txt | grep -q "open at $NS" && inside portal curl -fsm 2 localhost/ | grep -q 'Welcome to nginx'
check 'nginx serves the notice and the start page' 'nginx가 공지와 시작 페이지를 제공합니다' 3
unchanged deployment/billing
check 'The Deployment billing is unchanged' 'billing 디플로이먼트가 그대로입니다' 0
available billing
check 'billing is available' 'billing 디플로이먼트가 사용 가능합니다' 0
