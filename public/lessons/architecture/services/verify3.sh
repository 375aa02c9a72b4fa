did 'update deployments default/shop' 'create pods default/shop-\S+' || did 'delete pods default/shop-\S+' || pods_replaced app=shop
check 'You start to replace the pods' '파드 교체 시작'
pods_replaced app=shop && [ "$RECENTLY_FAILED" = 0 ]
eventually 'All three pods are replaced' '파드 세 개 모두 교체'
fact address "$(field service/shop .spec.clusterIP)"
