[ "$(kubectl get pod web -o jsonpath='{.status.phase}')" = Running ]
check 'web is Running' 'web이 Running 상태입니다'
