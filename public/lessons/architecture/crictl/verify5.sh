cd /etc/kubernetes/manifests
grep -q -- --datadir etcd.yaml && ! cmp -s kube-apiserver.yaml /tmp/kube-apiserver-before.yaml
mistake "The API server's file was correct. Its log names something else that does not answer." 'API 서버의 파일에는 문제가 없었습니다. 로그를 보면 응답하지 않는 다른 대상이 나옵니다.'
grep -Eq -- '--data-dir=/var/lib/etcd/?\W*$' etcd.yaml
check 'The cause is fixed' '원인 해결'
kubectl get --raw /readyz --request-timeout=1s
eventually 'kubectl works again' 'kubectl 다시 동작'
