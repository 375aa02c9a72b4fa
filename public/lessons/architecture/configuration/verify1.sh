kubectl exec app -- env | grep -q PASSWORD=example
check 'app has the password in its environment' 'app의 환경 변수에 비밀번호가 있습니다'
