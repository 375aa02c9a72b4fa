[ "$FAILED" -gt 0 ]
mistake 'The drain began before a budget covered the shop, so this is the same outage.' 'shop에 예산이 적용되기 전에 드레인을 시작해서 이전과 같은 장애가 났습니다.'
holds pdb/shop '.status.expectedPods > 0'
check 'A budget covers the pods of the shop' 'shop에 예산 적용'
[ "$(kubectl get nodes worker-1 worker-2 -o jsonpath='{..unschedulable}')" = 'true true' ]
check 'The drain has started' '드레인 시작'
[ "$(kubectl get pods -l app=shop -o jsonpath='{..nodeName} {..ready}')" = 'worker-3 worker-3 true true' ]
eventually 'Both pods are ready on worker-3' '두 파드가 worker-3에서 준비 완료'
