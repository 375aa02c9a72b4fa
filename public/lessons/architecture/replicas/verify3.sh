released=$(kubectl get pods -l 'app!=shop' -o name | grep ^pod/shop-)
check 'One pod has another label' '파드 하나의 레이블 변경'
did 'update pods' 'read pods'
check 'You have listed the pods' '파드 조회'
[ "$(kubectl get pods -l app=shop --no-headers | grep -c Running)" -ge 3 ]
eventually 'The cluster settles' '클러스터 안정화'
fact running "$(kubectl get pods --no-headers | grep -c '^shop-.*Running')" "$released"
