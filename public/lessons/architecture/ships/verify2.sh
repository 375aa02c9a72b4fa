kubectl get pod cache
check 'You ask for the pod' '파드를 요청합니다'
ran_ok '(get|describe) po'
check 'You look at its status' '파드의 상태를 확인합니다'
