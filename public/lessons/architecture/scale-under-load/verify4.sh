ran_ok '(get|describe) +(hpa|horizontalpodautoscaler)'
check 'You have asked the autoscaler' '오토스케일러를 조회합니다'
[ "$(kubectl get deployment shop -o jsonpath='{.status.replicas}')" = 2 ]
eventually 'Time passes' '시간이 흐릅니다'
