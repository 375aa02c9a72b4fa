state=$(kubectl get pod cache -o jsonpath='{.status.phase} {.spec.nodeName}')
check 'You ask for the pod' '파드 요청'
did 'read pods'
check 'You look at its status' '파드의 상태 확인'
fact cache "$state"
