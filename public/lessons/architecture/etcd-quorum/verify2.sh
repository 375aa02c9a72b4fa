! ssh control-plane-2 test -f /etc/kubernetes/manifests/etcd.yaml && ! ssh control-plane-2 test -f /root/etcd.yaml
mistake 'The manifest is not in `/root`, where a later step needs it.' '매니페스트가 `/root`에 없습니다. 뒤의 단계에서 그 위치의 파일이 필요합니다.'
! ssh control-plane-2 test -f /etc/kubernetes/manifests/etcd.yaml
check 'You stop a second member' '두 번째 멤버 중지'
! ssh control-plane-2 pgrep -x etcd
eventually 'It is down' '멤버 중지'
did 'ok control-plane-2 (mv|rm)' 'failed \S+ kubectl (.* )?(get|describe)'
check 'You try a read' '읽기 시도'
