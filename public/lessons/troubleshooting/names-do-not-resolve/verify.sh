kubectl exec client -- nslookup "$APP.default.svc.cluster.local" | grep -q '^Name:'
check 'Service names resolve' '서비스 이름이 조회됩니다'
