pod=$(kubectl get pod experiment -o jsonpath='{.metadata.labels.app} {.spec.containers[0].image}')
[[ -n $pod && $pod != 'shop '*example/shop:3 ]]
mistake 'The experiment needs the image `example/shop:3` and the label `app=shop`.' '실험용 파드에는 `example/shop:3` 이미지와 `app=shop` 레이블이 필요합니다.'
[ -n "$pod" ]
check 'The experiment has started' '실험용 파드 시작'
[ "$FAILED" -ge 25 ]
eventually 'Customers keep shopping for a while' '고객의 요청을 잠시 지켜보기'
endpoints=$(serving shop)
if [[ $endpoints = *experiment* ]]; then
  fact endpoints "$(wc -w <<<"$endpoints")" "$RECENTLY_FAILED" "$((RECENTLY_FAILED + RECENTLY_SUCCEEDED))"
fi
