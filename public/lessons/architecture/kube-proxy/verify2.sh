! kubectl exec client -- curl -s -m 3 web
check 'The Service does not respond' '서비스가 응답하지 않습니다'
