! ssh worker-1 pgrep -x shop
check "The shop's process has exited" 'shop의 프로세스 종료'
ran_ok '(get|describe) +po'
check 'Ask kubectl about the pod' 'kubectl로 파드 조회'
ran 'logs .*shop'
check 'Ask for its log' '로그 요청'
