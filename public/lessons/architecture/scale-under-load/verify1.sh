did 'read pods/metrics'
check 'You have measured the pods' '파드의 사용량 측정'
did 'read nodes/metrics'
check 'You have measured the nodes' '노드의 사용량 측정'
