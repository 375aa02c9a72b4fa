exited=$(ssh worker-1 crictl ps -q --name shop --state exited)
[ -n "$exited" ]
check "The shop's process has exited" 'shop의 프로세스 종료'
[ -n "$exited" ] && ssh worker-1 pgrep -x shop && [ "$RECENTLY_FAILED" = 0 ]
eventually 'See what the node does' '노드가 어떻게 하는지 보기'
fact failed "$FAILED"
