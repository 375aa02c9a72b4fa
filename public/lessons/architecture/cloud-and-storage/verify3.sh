[[ $(kubectl get deployment shop -o jsonpath='{..nodeSelector}') = *worker-2* ]]
check 'Move the shop to worker-2' 'shop을 worker-2로 옮깁니다'
[ "$(kubectl get pods -l app=shop -o jsonpath='{..nodeName} {..containerStatuses[0].ready}')" = 'worker-2 true' ]
eventually 'The new pod runs' '새 파드가 실행됩니다'
ran_ok 'exec.*/data'
check 'Look for the order' '주문을 찾아봅니다'
