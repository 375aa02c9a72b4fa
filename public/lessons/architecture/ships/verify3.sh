ssh control-plane test ! -e /etc/kubernetes/manifests/kube-apiserver.yaml
check 'You stop the API server' 'API 서버 중지'
! kubectl get --raw /version --request-timeout=2s
eventually 'It is down' 'API 서버 중지'
did 'ok control-plane (mv|rm)' 'failed \S+ kubectl'
check 'You try kubectl' 'kubectl을 써 보기'
