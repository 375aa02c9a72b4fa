[ "$(kubectl get pod cart -o jsonpath='{.spec.nodeName}')" = worker-1 ]
check 'Apply the pod cart for worker-1' 'worker-1을 지정한 cart 파드 적용'
did 'read pods'
check 'Ask kubectl about the pod' 'kubectl로 파드 조회'
fact kubelet "$(ssh worker-1 systemctl is-active kubelet)"
