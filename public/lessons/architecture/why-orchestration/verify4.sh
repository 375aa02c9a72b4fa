replicas=$(kubectl get deployment shop -o jsonpath='{.spec.replicas} {.status.readyReplicas}')
[[ $replicas = '10 '* ]]
check 'You ask for ten replicas' '레플리카 열 개 요청'
[ "$replicas" = '10 6' ]
eventually 'The cluster settles' '클러스터 안정화'
fact pods "${replicas#* }" "$(kubectl get pods -l app=shop --field-selector=spec.nodeName= -o name | wc -l)"
