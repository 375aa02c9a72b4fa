ready=$(kubectl get statefulset carts -o jsonpath='{.status.readyReplicas}')
check 'Create the StatefulSet carts' 'carts 스테이트풀셋 만들기'
[ "$ready" = 3 ]
eventually 'The pods start' '파드 시작'
fact claims "$(kubectl get pvc data-carts-0 data-carts-1 data-carts-2 --ignore-not-found -o name | wc -l)"
