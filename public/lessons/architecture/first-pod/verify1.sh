pod=$(kubectl get pod shop -o jsonpath='{.spec.containers[0].image} {..ready}')
[[ $pod = *true && $pod != *'example/shop:1 '* ]]
mistake 'The pod `shop` runs another image than `example/shop:1`.' '`shop` 파드가 `example/shop:1`이 아닌 이미지를 실행하고 있습니다.'
[ -n "$pod" ]
check 'You ask for the shop' '쇼핑몰 실행 요청'
[[ $pod = *true ]]
eventually 'Its container runs' '컨테이너 실행'
