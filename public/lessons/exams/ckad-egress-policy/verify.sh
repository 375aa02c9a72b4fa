reaches() { inside "$1" curl -sm 1 -o /dev/null "${@:2}"; }
address() { k get pods -l "app=$1" -o jsonpath='{.items[0].status.podIP}'; }
# The target must be up, or any policy would seem to block it.
blocked() { curl -sm 1 "$(address "$1"):443" && ! reaches webhooks "$(address "$1"):443"; }

inside webhooks timeout 2 nslookup "ledger.$NS.svc.cluster.local"
check 'webhooks resolves names' 'webhooks가 이름을 조회합니다' 1
is_online=false
reaches webhooks https://example.com && is_online=true
$is_online && ! reaches webhooks http://example.com
check 'It reaches the internet on port 443 only' '인터넷에 443 포트로만 접속합니다' 2
$is_online && blocked ledger
check 'The opening does not include pods' '허용 범위에 파드가 포함되지 않습니다' 2
$is_online && blocked agent
check 'The opening does not include nodes' '허용 범위에 노드가 포함되지 않습니다' 2
# 10.96.0.0/12 has the addresses of Services, which a policy never sees.
$is_online && allows egress "$NS/app=webhooks" 'public 443' && allows_only egress "$NS/app=webhooks" 'public 443' kube-system/k8s-app=kube-dns 'kube-system/ 53,53/UDP' '*/k8s-app=kube-dns 53,53/UDP' 10.96.0.0/12
check 'The opening is exactly DNS and port 443 of public addresses' 'DNS와 공인 주소의 443번 포트만 정확히 열려 있습니다' 2
unchanged networkpolicy/default-deny
check 'The NetworkPolicy default-deny is unchanged' 'default-deny 네트워크폴리시가 그대로입니다' 0
inside billing true && ! reaches billing https://example.com && allows_only egress "$NS/app!=webhooks" 10.0.0.0/8 172.16.0.0/12 192.168.0.0/16
check 'Other pods stay cut off from the internet' '다른 파드는 여전히 인터넷에 접속할 수 없습니다' 0
report_extras networkpolicies
