pid=$(pgrep -x containerd) && [ "$pid" != "$(cat /tmp/containerd-pid)" ]
check 'containerd is restarted' 'containerd를 재시작합니다'
ran_ok '(^|[;&|(]|sudo) *ps(tree)?\b'
check "Look up the shop's parent" 'shop의 부모 프로세스를 찾습니다'
