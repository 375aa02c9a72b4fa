read -r image revision replicas ready <<<"$(kubectl get deployment cart -o jsonpath='{..image} {.metadata.annotations.deployment\.kubernetes\.io/revision} {.spec.replicas} {.status.readyReplicas}')"
[ "$image" = example/shop:3 ] && [ "$revision" -gt 3 ]
mistake 'That revision is broken too. A plain undo goes back only one revision.' '그 리비전도 고장 나 있습니다. 옵션 없는 롤백은 바로 앞 리비전으로만 돌아갑니다.'
[ "$image" = example/shop:1 ]
check 'cart asks for the version that worked' 'cart를 정상 동작하던 버전으로 되돌리기'
[ "$replicas" = 4 ]
check 'cart asks for four replicas' 'cart의 레플리카를 네 개로 늘리기'
[ "$ready" = 4 ] && [ "$RECENTLY_FAILED" = 0 ]
eventually 'Requests succeed again' '요청 다시 성공'
