! ssh control-plane-2 test -f /etc/kubernetes/manifests/etcd.yaml
check 'You stop a second member' '두 번째 멤버를 멈춥니다'
! ssh control-plane-2 pgrep -x etcd
eventually 'It is down' '멤버가 꺼집니다'
ran_failed '(kubectl|k) +get'
check 'You try a read' '읽기를 시도합니다'
