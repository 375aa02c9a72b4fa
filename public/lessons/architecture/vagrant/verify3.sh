did 'ok w1-k8s (systemctl (re)?start docker\S*|service docker (re)?start)' && [ "$FAILED" -gt 0 ]
check 'Docker is restarted' '도커 재시작'
[ "$(kubectl get pods -l app=shop -o jsonpath='{..restartCount}')" -gt 0 ] && [ "$RECENTLY_FAILED" = 0 ]
eventually 'The node settles' '노드 안정화'
fact failed "$FAILED"
