ssh control-plane-2 test -f /root/etcd.yaml
check 'Two members are stopped' '멤버 두 개가 중지되었습니다'
