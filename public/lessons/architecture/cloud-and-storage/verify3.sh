[[ $(kubectl get deployment shop -o jsonpath='{..nodeSelector}') = *worker-2* ]]
check 'Move the shop to worker-2' 'shop을 worker-2로 옮기기'
[ "$(kubectl get pods -l app=shop -o jsonpath='{..nodeName} {..containerStatuses[0].ready}')" = 'worker-2 true' ]
eventually 'The new pod runs' '새 파드 실행'
did '(create|update) deployments default/shop' 'ok default/shop\S+ .*(/data\S*|orders)'
check 'Look for the order' '주문 찾아보기'
