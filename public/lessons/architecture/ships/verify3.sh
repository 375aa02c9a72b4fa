ssh control-plane test ! -e /etc/kubernetes/manifests/kube-apiserver.yaml
check 'You stop the API server' 'API 서버를 멈춥니다'
! kubectl get --raw /version --request-timeout=2s
eventually 'It is down' 'API 서버가 꺼집니다'
ran '^ *kubectl '
check 'You try kubectl' 'kubectl을 써 봅니다'
