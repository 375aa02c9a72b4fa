kubectl get hpa shop
check 'The autoscaler shop exists' 'shop 오토스케일러 만들기'
[ "$(kubectl get deployment shop -o jsonpath='{.status.readyReplicas}')" -ge 4 ] && [ "$RECENTLY_FAILED" = 0 ] && [ "$(kubectl get hpa shop -o jsonpath='{.status..averageUtilization}')" -le 77 ]
eventually 'CPU use reaches the target' 'CPU 사용률이 목표에 도달'
fact autoscaler "$(kubectl get hpa shop -o jsonpath='{.spec.minReplicas} {.spec..averageUtilization} {.status.desiredReplicas} {.status..averageUtilization}')"
