holds httproute/shop '[.spec.rules[].backendRefs[]? | {(.name): .weight}] | add | .["shop-v3"] > 0 and .shop == 9 * .["shop-v3"]'
check 'Apply the weights 90 and 10' '가중치 90과 10 적용'
[ "$FAILED" -ge 15 ]
eventually 'Watch the requests for a while' '요청을 잠시 지켜보기'
if ((RECENTLY_SUCCEEDED >= 3 * RECENTLY_FAILED)) && [[ $FAILURE_CAUSES = *http-error* ]]; then
  fact share "$RECENTLY_FAILED" $((RECENTLY_FAILED + RECENTLY_SUCCEEDED))
fi
fact watched
