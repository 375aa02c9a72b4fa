did 'refused create pods \S+ 500'
check 'You have asked for a pod' '파드 생성 요청'
