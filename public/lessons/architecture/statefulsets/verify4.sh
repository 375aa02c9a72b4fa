[ "$(kubectl get statefulset carts -o jsonpath='{.spec.replicas}')" = 1 ]
check 'Scale to one replica' '레플리카를 하나로 줄입니다'
[ "$(kubectl get pods -l app=carts -o name)" = pod/carts-0 ]
eventually 'One pod is left' '파드가 하나 남습니다'
ran_ok 'get +(pvc|persistentvolumeclaim)'
check 'List the claims' '클레임 목록을 봅니다'
