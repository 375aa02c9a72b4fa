[ "$(kubectl get pod web-worker-1 -o jsonpath='{.status.phase}')" = Running ]
check 'web-worker-1 is running' 'web-worker-1이 실행 중입니다'
