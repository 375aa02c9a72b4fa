! ssh worker-1 pgrep -x shop
check "The shop's process has exited" 'shop의 프로세스를 종료합니다'
ran_ok '(get|describe) +po'
check 'Ask kubectl about the pod' 'kubectl로 파드를 조회합니다'
ran 'logs .*shop'
check 'Ask for its log' '로그를 요청합니다'
