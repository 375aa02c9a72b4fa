! ssh worker-1 systemctl is-active kubelet
check 'The kubelet is stopped' 'kubelet이 중지되었습니다'
[ "$(kubectl get pod web -o jsonpath='{.status.phase}')" = Pending ]
check 'web is Pending' 'web이 Pending 상태입니다'
