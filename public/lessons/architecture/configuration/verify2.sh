discount=$(kubectl get configmap sale -o jsonpath='{.data.DISCOUNT}')
[ -n "$discount" ]
check 'The ConfigMap sale has the key DISCOUNT' 'DISCOUNT 키가 있는 sale 컨피그맵 만들기'
[ "$(kubectl get deployment shop -o jsonpath='{.status.readyReplicas}')" = 1 ]
eventually 'The container starts' '컨테이너 시작'
# In an interactive shell, echo is a builtin and has no effect.
did 'ok default/shop\S+ (env|printenv$|.*DISCOUNT\b\S*)' || did 'run default/shop\S+ \S*sh$'
check 'You have looked at the variable' '변수 확인'
fact discount "$discount"
