ready=$(kubectl get pod shop -o jsonpath='{..ready}')
check 'You apply the pod shop' 'shop 파드를 적용합니다'
[ "$ready" = true ]
eventually 'The pod runs' '파드가 실행됩니다'
ran_ok 'get +(po|pod|pods)( +|/)(shop +)?(-o|--output)[ =]?yaml' || ran_ok 'get .*yaml +(pods?[ /])?shop'
check 'You read it back' '파드를 다시 읽습니다'
