[ "$(kubectl get pods -l app=shop -o jsonpath='{..restartCount}')" -gt 0 ]
check "The shop's container has restarted" 'shop 컨테이너 재시작'
did 'ok \S+ lsns'
check 'List its namespaces' '네임스페이스 확인'
fact address "$(kubectl get pods -l app=shop -o jsonpath='{..podIP}')"
