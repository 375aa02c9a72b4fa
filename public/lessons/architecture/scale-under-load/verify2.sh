settings=$(kubectl get hpa shop -o jsonpath='{.spec.minReplicas} {.spec..averageUtilization}')
check 'The autoscaler shop exists' 'shop 오토스케일러 만들기'
[ "$(kubectl get deployment shop -o jsonpath='{.status.readyReplicas}')" -ge 4 ] && [ "$RECENTLY_FAILED" = 0 ] && [ "$(kubectl get hpa shop -o jsonpath='{.status..averageUtilization}')" -le 77 ] && reached=1
eventually 'CPU use reaches the target' 'CPU 사용률이 목표에 도달'
[[ -z $reached && -n $settings && $settings != '2 70' ]]
mistake 'The lesson needs a minimum of 2 and a target of 70%. Create the autoscaler with the command above.' '이 레슨에는 최소 2개와 목표 70%가 필요합니다. 위의 명령으로 오토스케일러를 만드세요.'
fact autoscaler "$settings" "$(kubectl get hpa shop -o jsonpath='{.status.desiredReplicas} {.status..averageUtilization}')"
