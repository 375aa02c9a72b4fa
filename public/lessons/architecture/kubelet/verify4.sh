[ "$(kubectl get pod cart -o jsonpath='{.spec.nodeName}')" = worker-1 ]
check 'Apply the pod cart for worker-1' 'worker-1을 지정한 cart 파드를 적용합니다'
ran_ok '(get|describe) +po'
check 'Ask kubectl about the pod' 'kubectl로 파드를 조회합니다'
