ssh control-plane-3 test -f /root/etcd.yaml
check 'One member is stopped' '멤버 하나가 중지되었습니다'
kubectl get configmap two-of-three
check 'The write succeeded' '쓰기에 성공했습니다'
