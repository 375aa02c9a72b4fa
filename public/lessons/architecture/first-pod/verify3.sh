[ -n "$(kubectl get pod shop -o jsonpath='{..terminated.exitCode}')" ]
check 'You end the process' '프로세스를 끝냅니다'
ran 'exec .*\bshop\b.*(cat|ls) .*/tmp'
check 'You look for the order' '주문을 찾아봅니다'
[[ $(kubectl get pod shop -o jsonpath='{..ready} {..restartCount}') = 'true '[1-9]* ]]
eventually 'The pod settles' '파드의 상태가 안정됩니다'
