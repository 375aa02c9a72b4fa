kubectl get deployment web
check 'The Deployment web exists' '디플로이먼트 web이 있습니다'
