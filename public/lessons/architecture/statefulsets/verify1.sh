ready=$(kubectl get statefulset carts -o jsonpath='{.status.readyReplicas}')
check 'Create the StatefulSet carts' 'carts 스테이트풀셋을 만듭니다'
[ "$ready" = 3 ]
eventually 'The pods start' '파드가 시작됩니다'
