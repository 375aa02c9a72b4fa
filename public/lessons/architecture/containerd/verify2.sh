[ "$(kubectl get pods -l app=shop -o jsonpath='{..restartCount}')" -gt 0 ]
check "The shop's container has restarted" 'shop 컨테이너를 재시작시킵니다'
ran_ok lsns
check 'List its namespaces' '네임스페이스를 확인합니다'
