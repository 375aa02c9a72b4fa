ready=$(kubectl get statefulset carts -o jsonpath='{.status.readyReplicas}')
check 'Create the StatefulSet carts' 'carts 스테이트풀셋 만들기'
[ "$ready" = 3 ]
eventually 'The pods start' '파드 시작'
