kubectl exec client -- curl -s -m 3 web
check 'The Service responds' '서비스가 응답합니다'
