holds certificate/visa 'any(.status.conditions[]; .type == "Ready" and .status == "True") and .spec.secretName == "visa-tls" and .spec.dnsNames == ["visa.'"$NS"'.svc"] and (.status.notAfter | fromdate) - (.status.notBefore | fromdate) == '"$((DAYS * 86400))"
check 'The certificate is issued with its name and lifetime' '올바른 이름과 유효 기간으로 인증서가 발급되었습니다' 3
issued=$(field secret/visa-tls '.data.tls\.crt' | base64 -d)
[ -n "$issued" ] && [ "$(inside visa cat /etc/tls/tls.crt)" = "$issued" ]
check 'visa has the certificate' 'visa에 인증서가 마운트되었습니다' 2
holds certificates 'all(.items[]; .spec.secretName != "old-tls")' && ! k get secret old-tls
check 'old-tls is removed for good' 'old-tls가 완전히 제거되었습니다' 2
[ "$(kubectl get issuers,clusterissuers -A -o name | wc -l)" = 1 ] && unchanged clusterissuer/internal
check 'The one issuer is unchanged' '하나뿐인 발급자가 그대로입니다' 0
NS=cert-manager unchanged deployments
check 'cert-manager is unchanged' 'cert-manager가 그대로입니다' 0
unchanged deployment/billing
check 'The Deployment billing is unchanged' 'billing 디플로이먼트가 그대로입니다' 0
available billing
check 'billing is available' 'billing 디플로이먼트가 사용 가능합니다' 0
report_extras certificate/visa deployment/visa
holds deployment/visa 'any(.spec.template.spec.containers[0].volumeMounts[]?; .mountPath == "/etc/tls/tls.crt" and .subPath)'
extra_setting Deployment/visa 'mounts the certificate with subPath, so it misses renewals' '인증서를 subPath로 마운트해 갱신이 반영되지 않습니다'
