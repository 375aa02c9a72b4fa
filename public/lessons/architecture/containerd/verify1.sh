pid=$(pgrep -x containerd) && [ "$pid" != "$(cat /tmp/containerd-pid)" ]
check 'containerd is restarted' 'containerd 재시작'
did 'ok \S+ (ps|pstree)'
check "Look up the shop's parent" 'shop의 부모 프로세스 찾기'
fact requests "$SUCCEEDED" "$FAILED"
