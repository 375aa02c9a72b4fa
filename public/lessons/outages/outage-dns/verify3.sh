[ -z "$(kubectl get node worker-3 -o jsonpath='{.spec.unschedulable}')" ]
check 'worker-3 accepts pods' 'worker-3의 차단 해제'
did 'update nodes worker-3' 'read pods'
check 'You have listed the pods' '파드 조회'
fact nodes "$(kubectl get pods -l app=shop -o jsonpath='{..nodeName}')"
