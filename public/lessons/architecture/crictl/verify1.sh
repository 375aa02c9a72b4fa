# A misspelled name lists nothing, without an error.
did 'ok \S+ crictl(?!.*--name[ =](?!(kube-?)?(api(server)?)?( |$))) (.* )?ps (.* )?(-q?aq?|--all|--state\S*)'
check "List the API server's containers" 'API 서버의 컨테이너 조회'
