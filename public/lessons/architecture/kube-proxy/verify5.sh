did 'update deployments default/shop' 'create pods default/shop-\S+' || did 'delete pods default/shop-\S+' || pods_replaced app=shop
check 'You start to replace the pods' '파드 교체 시작'
pods_replaced app=shop && [ "$FAILED" -gt 60 ]
eventually 'Customers see the result' '고객이 받는 결과 확인'
if rolled_out shop; then fact recent "$RECENTLY_SUCCEEDED" "$RECENTLY_FAILED"; fi
