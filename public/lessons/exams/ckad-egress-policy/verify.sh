k() { kubectl -n "$NS" "$@"; }
inside() { k exec "deploy/$1" -- "${@:2}"; }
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
[ "$(k get networkpolicy default-deny -o jsonpath='{.metadata.generation}')" = 1 ] && inside billing true && ! reaches billing https://example.com
check 'default-deny is unchanged, and other pods stay cut off' 'default-deny가 그대로이고 다른 파드는 계속 차단됩니다' 0
