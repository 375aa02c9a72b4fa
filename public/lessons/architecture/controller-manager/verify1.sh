ssh control-plane 'ls /etc/kubernetes/manifests' | grep -v '^kube-controller-manager.yaml$' | grep -q kube-controller-manager
mistake 'The file is still in the directory, and the kubelet reads it whatever its name. Move it to another directory.' '파일이 아직 디렉터리에 있고, kubelet은 이름이 바뀌어도 그 파일을 읽습니다. 다른 디렉터리로 옮기세요.'
ssh control-plane test ! -e /etc/kubernetes/manifests/kube-controller-manager.yaml
check 'The file is moved away' '파일 치우기'
renewed=$(kubectl get lease -n kube-system kube-controller-manager -o jsonpath='{.spec.renewTime}')
[ $(($(date +%s) - $(date -d "$renewed" +%s))) -ge 12 ]
eventually 'The controllers have been stopped for a while' '컨트롤러가 멈춘 채로 지켜보기'
fact requests "$SUCCEEDED" "$FAILED"
