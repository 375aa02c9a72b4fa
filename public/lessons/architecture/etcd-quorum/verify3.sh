ssh control-plane-3 '! test -f /root/etcd.yaml && ! test -f /etc/kubernetes/manifests/etcd.yaml'
mistake 'The file has been moved, but it is not `/etc/kubernetes/manifests/etcd.yaml`.' '파일을 옮겼지만 `/etc/kubernetes/manifests/etcd.yaml` 경로에 없습니다.'
ssh control-plane-3 test -f /etc/kubernetes/manifests/etcd.yaml
check 'You start the member' '멤버 시작'
kubectl get configmap two-of-three --request-timeout=1s
eventually 'kubectl works again' 'kubectl 다시 동작'
