replicas=$(kubectl get deployment shop -o jsonpath='{.spec.replicas} {.status.readyReplicas}')
[[ $replicas = '10 '* ]]
check 'You ask for ten replicas' '레플리카 열 개를 요청합니다'
[ "$replicas" = '10 6' ]
eventually 'The cluster settles' '클러스터가 안정됩니다'
