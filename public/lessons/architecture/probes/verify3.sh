did 'request \S+ 200 /break' && [ "$FAILED" -gt 0 ]
check 'The pod is broken' '파드를 고장 내기'
[ "$FAILED" -gt 0 ] && [ "$RECENTLY_FAILED" = 0 ]
eventually 'The shop recovers' '쇼핑몰 복구'
fact recovered "$FAILED" "$(kubectl get pods -l app=shop -o jsonpath='{.items[*].metadata.name}')"
