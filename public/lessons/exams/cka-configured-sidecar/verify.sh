template() { k get deployment payments -o json | jq -e ".spec.template.spec | $1"; }

holds configmap/shipper .immutable && same_bytes configmap/shipper '*' /opt/shipper/ship.sh
check 'The immutable ConfigMap holds the script' '변경 불가능한 컨피그맵에 스크립트가 있습니다' 1
same_files /opt/shipper/api-token.txt && same_bytes secret/shipper '*' /opt/shipper/api-token.txt
check 'The Secret holds the token' '시크릿에 토큰이 있습니다' 1
rolled_out payments 1 && template 'any(.initContainers[]?; .name == "shipper" and .restartPolicy == "Always") and any(.volumes[]?; .configMap.name == "shipper" or any(.projected.sources[]?; .configMap.name == "shipper"))'
check 'shipper runs as a sidecar that starts first' 'shipper가 먼저 시작하는 사이드카로 실행됩니다' 2
holds deployment/payments 'any(.spec.template.spec | .initContainers[]?, .containers[]; .name == "shipper" and (.image | test("^busybox(:|$)")))'
check 'shipper uses busybox' 'shipper가 busybox 이미지를 사용합니다' 1
template 'any(.volumes[]?; .secret.secretName == "shipper" or any(.projected.sources[]?; .secret.name == "shipper"))' && k exec deployment/payments -c shipper -- cat /etc/shipper/token | cmp - /opt/shipper/api-token.txt
check 'shipper has the token from the Secret' 'shipper가 시크릿의 토큰을 갖고 있습니다' 1
k logs deployment/payments -c shipper --tail=3 | grep -x "$SITE: payment accepted"
check 'shipper prints the audit lines' 'shipper가 감사 기록을 출력합니다' 2
template '.containers[] | select(.name == "app").command[2] | contains("accepted >> /var/audit/audit.log")' && kept deployment/payments '.spec.template.spec.containers[] | select(.name == "app") | .command, .args'
check 'The application keeps its command' '애플리케이션의 명령이 그대로입니다' 0
template '[.volumes[]? | select(.secret or any(.projected.sources[]?; .secret)) | .name] as $secrets | .containers[] | select(.name == "app") | [.volumeMounts[]?.name] | . - $secrets == .'
check 'The application does not mount the Secret' '애플리케이션이 시크릿을 마운트하지 않습니다' 0
same_files /opt/shipper/ship.sh
check 'The script is unchanged' '스크립트가 그대로입니다' 0
template '.containers[] | select(.name == "app") | any(.env[]?.valueFrom.secretKeyRef, .envFrom[]?.secretRef; .name == "shipper")'
extra_setting Deployment/payments 'gives the token to the application as a variable' '토큰을 애플리케이션에 환경 변수로 전달합니다'
