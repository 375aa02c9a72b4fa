[ "$(kubectl get pod fast -o jsonpath='{.spec.nodeName}')" = worker-2 ]
check 'fast is on worker-2' 'fast가 worker-2에 배치되었습니다'
