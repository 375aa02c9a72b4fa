[ "$(kubectl get hpa "$APP" -o jsonpath='{.spec.minReplicas} {.spec.maxReplicas} {.spec.metrics[0].resource.target.averageUtilization}')" = "2 $MAX 60" ]
check 'The autoscaler has the right limits and target' '오토스케일러의 범위와 목표값이 맞습니다'
[ "$(kubectl get hpa "$APP" -o jsonpath='{.status.conditions[?(@.type=="ScalingActive")].status}')" = True ]
check 'It reads the CPU utilization' 'CPU 사용률을 읽고 있습니다'
report_extras "hpa/$APP"
