ready() { [ "$(k get "$1" -o jsonpath='{.status.conditions[?(@.type=="Ready")].status}')" = True ]; }
issued() { k get secret billing-tls -o jsonpath='{.data.tls\.crt}' | base64 -d; }
helm status cert-manager -n cert-manager | grep deployed && kubectl get crd certificates.cert-manager.io
check 'cert-manager and its definitions are installed' 'cert-manager와 정의가 설치되었습니다' 2
ready issuer/company && k get issuer company -o jsonpath='{.spec.ca.secretName}' | grep .
check 'The CA Issuer is ready' 'CA Issuer가 준비되었습니다' 2
same_files /opt/ca/ca.crt && holds certificate/billing '.spec.issuerRef | .name == "company" and .kind != "ClusterIssuer"' && ready certificate/billing && openssl verify -CAfile /opt/ca/ca.crt <(issued) && issued | openssl x509 -noout -text | grep -E "DNS:billing.$NS.svc(,|$)"
check 'The Secret has a certificate for the name, signed by the company CA' '시크릿에 회사 CA가 서명한 해당 이름의 인증서가 있습니다' 2
k get certificate billing -o json | jq -e "(.status.notAfter | fromdate) - (.status.notBefore | fromdate) == $DAYS * 86400"
check "The certificate is valid for $DAYS days" "인증서의 유효 기간이 ${DAYS}일입니다" 1
unchanged deployment/billing
check 'The Deployment billing is unchanged' 'billing 디플로이먼트가 그대로입니다' 0
responds billing
check 'billing responds' 'billing이 응답합니다' 0
report_extras certificate/billing
