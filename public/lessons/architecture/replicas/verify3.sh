[ -n "$(kubectl get pods -l 'app!=shop' -o name)" ]
check 'One pod has another label' '파드 하나의 레이블을 바꿉니다'
ran_ok '^[^(]*get +(po|all)'
check 'You have listed the pods' '파드를 조회합니다'
[ "$(kubectl get pods -l app=shop --no-headers | grep -c Running)" -ge 3 ]
eventually 'The cluster settles' '클러스터가 안정됩니다'
