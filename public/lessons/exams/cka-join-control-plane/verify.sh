pki=/etc/kubernetes/pki/etcd

node_ready control-plane-3
check 'control-plane-3 is Ready' 'control-plane-3이 Ready 상태입니다' 1
ssh control-plane-3 curl -fskm 2 https://localhost:6443/readyz
check 'Its API server is ready' '이 노드의 API 서버가 준비되었습니다' 3
etcdctl --cacert=$pki/ca.crt --cert=$pki/server.crt --key=$pki/server.key member list | grep ', started, control-plane-3, .*, false$'
check 'It is a voting member of etcd' '투표권이 있는 etcd 멤버입니다' 3
unchanged deployment/billing
check 'The Deployment billing is unchanged' 'billing 디플로이먼트가 그대로입니다' 0
