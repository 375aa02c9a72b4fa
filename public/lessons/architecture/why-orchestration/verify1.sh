replicas=$(kubectl get deployment shop -o jsonpath='{.spec.replicas} {.status.readyReplicas}')
[[ $replicas = '4 '* ]]
check 'You ask for four replicas' '레플리카 네 개 요청'
[ "$replicas" = '4 4' ]
eventually 'All four run' '네 개 모두 실행'
pods=$(kubectl get pods -l app=shop -o wide)
fact spread "$(grep -c 'Running.*worker-1' <<<"$pods")" "$(grep -c 'Running.*worker-2' <<<"$pods")"
