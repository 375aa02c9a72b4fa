kubectl get pod web
check 'The pod web exists' '파드 web이 있습니다'
[ "$(kubectl get pod web -o jsonpath='{.status.phase}')" = Running ]
check 'It is running' '파드가 실행 중입니다'
