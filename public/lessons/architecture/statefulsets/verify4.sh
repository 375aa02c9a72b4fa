[ "$(kubectl get statefulset carts -o jsonpath='{.spec.replicas}')" = 1 ]
check 'Scale to one replica' '레플리카를 하나로 줄이기'
[ "$(kubectl get pods -l app=carts -o name)" = pod/carts-0 ]
eventually 'One pod is left' '파드 하나만 남기기'
did 'update statefulsets\S*' 'read persistentvolumeclaims'
check 'List the claims' '클레임 목록 보기'
fact claims "$(kubectl get pvc data-carts-0 data-carts-1 data-carts-2 --ignore-not-found -o name | wc -l)"
