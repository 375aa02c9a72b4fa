lookup() { timeout 2 kubectl -n "$NS" exec client -- dig +short "$1" | grep -xE '[0-9.]+'; }
[ "$(answer directive.txt)" = "$TYPO" ]
check 'The answer names the rejected word' '답안에 거부된 단어가 적혀 있습니다' 1
[ "$(kubectl -n kube-system get deployment coredns -o jsonpath='{.status.readyReplicas}')" -ge 2 ]
check 'Both CoreDNS pods are ready' 'CoreDNS 파드 2개가 준비되었습니다' 2
lookup "billing.$NS.svc.cluster.local"
check 'Service names resolve' '서비스 이름이 조회됩니다' 2
[ "$(lookup erp.corp.example)" = "$ADDRESS" ]
check 'The custom name resolves' '사용자 정의 이름이 조회됩니다' 1
lookup example.com
check 'External names resolve' '외부 이름이 조회됩니다' 1
unchanged deployment/billing
check 'The Deployment billing is unchanged' 'billing 디플로이먼트가 그대로입니다' 0
responds billing
check 'billing responds' 'billing이 응답합니다' 0
