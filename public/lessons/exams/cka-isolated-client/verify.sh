[ "$(answer nameserver.txt)" = "$SERVER" ]
check 'The answer has the address' '답안에 해당 주소가 적혀 있습니다' 1
kubectl get --raw /api/v1/nodes/worker-1/proxy/configz | jq -e '.kubeletconfig.clusterDNS == ["10.96.0.10"]' && k exec deploy/portal -- grep -x 'nameserver 10.96.0.10' /etc/resolv.conf
check 'Pods on worker-1 use the DNS Service' 'worker-1의 파드가 DNS 서비스를 사용합니다' 3
k exec deploy/portal -- curl -fsm 2 http://billing
check 'portal reaches billing by name' 'portal이 billing에 이름으로 접속합니다' 3
responds vault && ! k exec deploy/portal -- curl -fsm 1 "$(k get service vault -o jsonpath='{.spec.clusterIP}')"
check 'portal cannot reach vault' 'portal이 vault에 접속할 수 없습니다' 0
unchanged deployment/billing
check 'The Deployment billing is unchanged' 'billing 디플로이먼트가 그대로입니다' 0
responds billing
check 'billing responds' 'billing이 응답합니다' 0
field deployment/portal .spec.template.spec.hostAliases | grep -qw billing
extra_setting Deployment/portal 'bypasses DNS with hostAliases' 'hostAliases로 DNS를 우회합니다'
