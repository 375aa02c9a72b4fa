ran_failed '(kubectl|k) +run .*--image[= ]'
check 'You have asked for a pod' '파드 생성 요청'
