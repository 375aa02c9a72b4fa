did 'read horizontalpodautoscalers'
check 'You have asked the autoscaler' '오토스케일러 조회'
[ "$(kubectl get deployment shop -o jsonpath='{.status.replicas}')" = 2 ]
eventually 'Time passes' '한동안 기다리기'
scaled=$(kubectl get hpa shop -o jsonpath='{.status.lastScaleTime}')
seconds=$(($(date -d "$scaled" +%s) - $(cat ~/.rush-ended)))
if [ "$seconds" -ge 240 ]; then fact waited "$seconds"; else fact early; fi
