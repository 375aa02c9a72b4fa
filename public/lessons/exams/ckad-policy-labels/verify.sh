reaches() { inside "$1" curl -fsm 1 "$2"; }
reaches web orders
check 'web reaches orders' 'web이 orders에 접속할 수 있습니다' 2
reaches orders stock
check 'orders reaches stock' 'orders가 stock에 접속할 수 있습니다' 1
reaches orders stock && ! reaches orders ledger
check 'That access does not extend to ledger' '그 접속 권한이 ledger까지 미치지 않습니다' 2
rolled_out orders && holds deployment/orders '.spec.template.metadata.labels | .exposure == "internal" and .["stock-client"] == "true" and .zone == "'"$ZONE"'"'
check 'New pods of orders get the same access' 'orders의 새 파드도 같은 접근 권한을 갖습니다' 2
[ "$(k get networkpolicies -o name | wc -l)" = 4 ] && unchanged networkpolicies
check 'The policies are unchanged' '정책이 그대로입니다' 0
unchanged deployment/web
check 'The Deployment web is unchanged' 'web 디플로이먼트가 그대로입니다' 0
unchanged deployment/stock
check 'The Deployment stock is unchanged' 'stock 디플로이먼트가 그대로입니다' 0
unchanged deployment/ledger
check 'The Deployment ledger is unchanged' 'ledger 디플로이먼트가 그대로입니다' 0
available web stock ledger
check 'web, stock and ledger are available' 'web, stock, ledger 디플로이먼트가 사용 가능합니다' 0
