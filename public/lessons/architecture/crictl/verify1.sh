did 'ok \S+ crictl (.* )?ps'
check "List the API server's containers" 'API 서버의 컨테이너 조회'
fact listed
