leads() { ssh "control-plane-$1" 'cd /etc/kubernetes/pki/etcd; etcdctl --cacert=ca.crt --cert=server.crt --key=server.key endpoint status --command-timeout=1s' | grep -q ', true,'; }
ssh control-plane-3 test -f /etc/kubernetes/manifests/etcd.yaml; status=$?
[ $status = 255 ]
mistake 'control-plane-3 is powered off or cut off. A later step needs that machine, so start again and stop only etcd, with the command.' 'control-plane-3 머신이 꺼졌거나 연결이 끊겼습니다. 뒤의 단계에서 이 머신이 필요하니, 다시 시작해서 명령으로 etcd만 중지하세요.'
[ $status = 0 ] && did 'started kube-system/etcd-control-plane-3/etcd'
mistake 'The kubelet has restarted the member. It stays down only if you move its manifest away.' 'kubelet이 멤버를 재시작했습니다. 매니페스트를 옮겨야 중지된 채로 있습니다.'
[ $status = 1 ] && ssh control-plane-3 test ! -f /root/etcd.yaml
mistake 'The manifest is not in `/root`, where a later step needs it.' '매니페스트가 `/root`에 없습니다. 뒤의 단계에서 그 위치의 파일이 필요합니다.'
[ $status != 255 ] && ssh control-plane-3 test ! -f /etc/kubernetes/manifests/etcd.yaml
check 'You stop the leader' '리더 중지'
leads 1 || leads 2
eventually 'You see what the others do' '나머지 멤버가 어떻게 하는지 확인'
