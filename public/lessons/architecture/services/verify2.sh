[ "$(kubectl get service shop -o jsonpath='{.spec.selector.app} {..targetPort}')" = 'shop 8080' ]
check 'The Service exists' '서비스를 만듭니다'
ran_ok 'curl.* (http://)?shop'
check 'You have called it by name' '이름으로 호출합니다'
