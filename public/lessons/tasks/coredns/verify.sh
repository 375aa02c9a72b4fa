kubectl exec client -- nslookup "$NAME." | grep -q "$ADDRESS"
check 'The name resolves through DNS' 'DNS로 이름이 조회됩니다'
kubectl exec client -- nslookup kubernetes.default.svc.cluster.local | grep -q 10.96.0.1$
check 'Services still resolve' '서비스 이름이 여전히 조회됩니다' 0
