ssh worker-1 pgrep -x shop; status=$?
[ $status = 255 ]
mistake "worker-1 is powered off or cut off. The next steps need that machine, so kill only the shop's process." 'worker-1이 꺼졌거나 연결이 끊겼습니다. 다음 단계에서 이 머신이 필요하니 shop의 프로세스만 종료하세요.'
[ $status = 1 ]
check "The shop's process has exited" 'shop의 프로세스 종료'
did 'read pods'
check 'Ask kubectl about the pod' 'kubectl로 파드 조회'
did '(refused )?logs default/shop\S*'
check 'Ask for its log' '로그 요청'
fact kubelet "$(ssh worker-1 systemctl is-active kubelet)"
