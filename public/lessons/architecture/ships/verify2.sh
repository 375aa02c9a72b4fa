kubectl get pod cache
check 'You ask for the pod' '파드 요청'
did 'create pods default/cache' 'read pods'
check 'You look at its status' '파드의 상태 확인'
