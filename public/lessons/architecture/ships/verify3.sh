files=$(ssh control-plane 'ls /etc/kubernetes/manifests')
[ $? = 255 ]
mistake 'The whole machine `control-plane` is off or cut off. Bring it back, and stop only the API server, with the first command.' '`control-plane` 머신 전체가 꺼졌거나 연결이 끊겼습니다. 머신을 되돌린 뒤 첫 번째 명령으로 API 서버만 멈추세요.'
grep -v '^kube-apiserver.yaml$' <<<"$files" | grep -q kube-apiserver
mistake 'The file is still in the directory, and the kubelet reads it whatever its name. Move it to another directory.' '파일이 아직 디렉터리에 있고, kubelet은 이름이 바뀌어도 그 파일을 읽습니다. 다른 디렉터리로 옮기세요.'
ssh control-plane test ! -e /etc/kubernetes/manifests/kube-apiserver.yaml
check 'You stop the API server' 'API 서버 중지'
! kubectl get --raw /version --request-timeout=2s
eventually 'It is down' 'API 서버 중지'
did 'ok control-plane (mv|rm)' 'failed \S+ kubectl'
check 'You try kubectl' 'kubectl을 써 보기'
fact requests "$RECENTLY_SUCCEEDED" "$RECENTLY_FAILED"
# The next step's set-up restores the file from /root.
if ! ssh control-plane sudo test -f /root/kube-apiserver.yaml; then fact misplaced; fi
