[ "$(kubectl get deployment shop -o jsonpath='{.spec.replicas}')" = 4 ]
check 'The Deployment asks for four pods' '디플로이먼트가 파드 네 개 요청'
ssh control-plane test -e /etc/kubernetes/manifests/kube-controller-manager.yaml
check 'The file is back' '파일을 되돌려 놓기'
[ "$(kubectl get deployment shop -o jsonpath='{.status.readyReplicas}')" = 4 ] && [ "$RECENTLY_FAILED" = 0 ]
eventually 'The controllers have started and settled' '컨트롤러 시작과 작업 완료'
fact settled
