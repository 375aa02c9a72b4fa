kubectl get pod plain
check 'You send the pod' '파드 요청'
