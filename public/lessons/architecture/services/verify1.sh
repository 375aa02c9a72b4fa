kubectl exec client -- wget -qO- -T 2 web:8080
check 'client reaches web:8080' 'client가 web:8080에 접속할 수 있습니다'
