! ssh worker-1 pgrep -x shop
check "The shop's process has exited" 'shop의 프로세스 종료'
did 'read pods'
check 'Ask kubectl about the pod' 'kubectl로 파드 조회'
did '(refused )?logs default/shop\S*'
check 'Ask for its log' '로그 요청'
fact kubelet "$(ssh worker-1 systemctl is-active kubelet)"
