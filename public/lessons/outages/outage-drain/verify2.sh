[ "$FAILED" -gt 0 ]
mistake 'Requests failed again. A budget must cover the shop before the drain begins, and it protects only against evictions.' '요청이 또 실패했습니다. 드레인을 시작하기 전에 shop에 예산을 적용해야 하며, 예산은 축출만 막습니다.'
holds pdb/shop '.status.expectedPods > 0'
check 'A budget covers the pods of the shop' 'shop에 예산 적용'
[ "$(kubectl get nodes worker-1 worker-2 -o jsonpath='{..unschedulable}')" = 'true true' ] && did '(refused )?create pods/eviction'
check 'The drain has started' '드레인 시작'
[ "$(kubectl get pods -l app=shop -o jsonpath='{..nodeName} {..ready}')" = 'worker-3 worker-3 true true' ]
eventually 'Both pods are ready on worker-3' '두 파드가 worker-3에서 준비 완료'
fact answered
