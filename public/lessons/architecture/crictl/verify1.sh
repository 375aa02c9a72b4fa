ran_ok 'crictl ps( .*)? (-a|--all)\b'
check "List the API server's containers" 'API 서버의 컨테이너 조회'
