[ "$(kubectl get pod cart -o jsonpath='{.spec.nodeName}')" = worker-1 ]
check 'Apply the manifest' '매니페스트를 적용합니다'
ran_ok '(get|describe) +po'
check 'Ask kubectl about the pod' 'kubectl로 파드를 조회합니다'
