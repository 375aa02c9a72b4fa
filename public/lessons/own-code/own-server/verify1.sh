kubectl get deployment server
check 'You deploy the server' '서버를 배포합니다'
available server
eventually 'Its pod is ready' '파드가 준비됩니다'
did 'request \S+ 200'
check 'You visit its page' '페이지를 방문합니다'
