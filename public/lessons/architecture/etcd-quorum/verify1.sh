leads() { ssh "control-plane-$1" 'cd /etc/kubernetes/pki/etcd; etcdctl --cacert=ca.crt --cert=server.crt --key=server.key endpoint status --command-timeout=1s' | grep -q ', true,'; }
! ssh control-plane-3 test -f /etc/kubernetes/manifests/etcd.yaml && ! ssh control-plane-3 test -f /root/etcd.yaml
mistake 'The manifest is not in `/root`, where a later step needs it.' '매니페스트가 `/root`에 없습니다. 뒤의 단계에서 그 위치의 파일이 필요합니다.'
! ssh control-plane-3 test -f /etc/kubernetes/manifests/etcd.yaml
check 'You stop the leader' '리더 중지'
leads 1 || leads 2
eventually 'You see what the others do' '나머지 멤버가 어떻게 하는지 확인'
