ready=$(kubectl get pod shop -o jsonpath='{..ready}')
check 'You apply the pod shop' 'shop 파드 적용'
[ "$ready" = true ]
eventually 'The pod runs' '파드 실행'
did 'read pods default/(shop|\*) (yaml|json|edit)'
check 'You read it back' '파드 다시 읽기'
