[ -n "$(kubectl get configmap sale -o jsonpath='{.data.DISCOUNT}')" ]
check 'The ConfigMap sale has the key DISCOUNT' 'DISCOUNT 키가 있는 sale 컨피그맵을 만듭니다'
[ "$(kubectl get deployment shop -o jsonpath='{.status.readyReplicas}')" = 1 ]
eventually 'The container starts' '컨테이너가 시작됩니다'
ran_ok 'exec.*(env|DISCOUNT)'
check 'You have looked at the variable' '변수를 확인합니다'
