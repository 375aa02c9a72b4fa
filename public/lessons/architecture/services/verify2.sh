[ "$(kubectl get service shop -o jsonpath='{.spec.selector.app} {..targetPort}')" = 'shop 8080' ]
check 'The Service shop leads to app=shop, port 8080' 'app=shop의 8080 포트로 가는 shop 서비스를 만듭니다'
ran_ok 'curl.* (http://)?shop'
check 'You have called it by name' '이름으로 호출합니다'
