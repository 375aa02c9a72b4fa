ssh control-plane-2 'grep -qs "name: etcd" /etc/kubernetes/manifests/*'
check 'The missing member can start' '빠진 멤버가 시작할 수 있게 하기'
ssh control-plane-2 'cd /etc/kubernetes/pki/etcd; etcdctl --cacert=ca.crt --cert=server.crt --key=server.key endpoint health --command-timeout=1s'
eventually 'It has caught up' '멤버의 로그 동기화'
