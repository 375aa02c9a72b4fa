ready=$(kubectl get pod shop -o jsonpath='{..ready}')
check 'You create the pod shop' 'shop 파드 만들기'
[ "$ready" = true ]
eventually 'The pod runs' '파드 실행'
did 'read pods default/(shop|\*) (yaml|json|edit)'
check 'You read it back' '파드 다시 읽기'
fact lines "$(kubectl get pod shop -o yaml | wc -l)"
