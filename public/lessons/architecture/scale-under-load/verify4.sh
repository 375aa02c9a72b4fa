did 'read horizontalpodautoscalers'
check 'You have asked the autoscaler' '오토스케일러 조회'
[ "$(kubectl get deployment shop -o jsonpath='{.status.replicas}')" = 2 ]
eventually 'Time passes' '한동안 기다리기'
