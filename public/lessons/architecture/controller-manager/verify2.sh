[ "$(kubectl get deployment shop -o jsonpath='{.spec.replicas}')" -gt 3 ]
check 'You have asked for more pods' '파드를 더 요청'
if ssh control-plane test -e /etc/kubernetes/manifests/kube-controller-manager.yaml; then fact restored; fi
fact replicas "$(field deployment/shop .spec.replicas)" "$(kubectl get pods -l app=shop -o name | wc -l)"
