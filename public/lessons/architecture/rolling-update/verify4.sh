did 'update deployments default/shop' 'create pods default/shop-\S+' || { did 'update deployments default/shop' && pods_replaced app=shop; }
check 'A new rollout has started' '롤아웃 다시 시작'
pods_replaced app=shop
eventually 'All three pods are replaced' '파드 세 개 모두 교체'
fact requests "$FAILED"
