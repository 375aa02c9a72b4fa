ssh control-plane 'ls /etc/kubernetes/manifests' | grep -v '^kube-apiserver.yaml$' | grep -q kube-apiserver
mistake 'The file is still in the directory, and the kubelet reads it whatever its name. Move it to another directory.' '파일이 아직 디렉터리에 있고, kubelet은 이름이 바뀌어도 그 파일을 읽습니다. 다른 디렉터리로 옮기세요.'
ssh control-plane test ! -e /etc/kubernetes/manifests/kube-apiserver.yaml
check 'You stop the API server' 'API 서버 중지'
! kubectl get --raw /version --request-timeout=2s
eventually 'It is down' 'API 서버 중지'
did 'ok control-plane (mv|rm)' 'failed \S+ kubectl'
check 'You try kubectl' 'kubectl을 써 보기'
fact requests "$RECENTLY_SUCCEEDED" "$RECENTLY_FAILED"
