[ -n "$(kubectl get pod shop -o jsonpath='{..terminated.exitCode}')" ]
check 'You end the process' '프로세스 끝내기'
did 'run \S+ (\S*sh|p?kill|killall|crictl)' 'failed default/shop/\S+ (cat|ls|stat|head|tail) .*order' || did 'run \S+ (\S*sh|p?kill|killall|crictl)' 'ok default/shop/\S+ (ls|find)'
check 'You look for the order' '주문 찾아보기'
[[ $(kubectl get pod shop -o jsonpath='{..ready} {..restartCount}') = 'true '[1-9]* ]]
eventually 'The pod settles' '파드의 상태 안정화'
