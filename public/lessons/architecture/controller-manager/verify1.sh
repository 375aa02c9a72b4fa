ssh control-plane test ! -e /etc/kubernetes/manifests/kube-controller-manager.yaml
check 'The file is moved away' '파일 치우기'
renewed=$(kubectl get lease -n kube-system kube-controller-manager -o jsonpath='{.spec.renewTime}')
[ $(($(date +%s) - $(date -d "$renewed" +%s))) -ge 12 ]
eventually 'The controllers have been stopped for a while' '컨트롤러가 멈춘 채로 지켜보기'
