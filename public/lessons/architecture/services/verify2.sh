[ "$(kubectl get service shop -o jsonpath='{.spec.selector.app} {..targetPort}')" = 'shop 8080' ]
check 'The Service shop leads to app=shop, port 8080' 'app=shop의 8080 포트로 가는 shop 서비스 만들기'
did 'request shop(\.\S+)?:80 200'
check 'You have called it by name' '이름으로 호출'
if did 'request shop\S* 200' 'request shop\S* 200' 'request shop\S* 200' 'request shop\S* 200'; then fact repeated; fi
