[ "$(kubectl get deployment shop -o jsonpath='{..limits.cpu}')" = 100m ]
check 'The shop has a CPU limit of 100m' '쇼핑몰의 CPU를 100m으로 제한'
[ "$FAILED" -ge 100 ]
eventually 'Customers keep shopping for a while' '고객의 요청을 잠시 지켜보기'
fact shop "$(kubectl get pods -l app=shop -o jsonpath='{..ready} {..restartCount}')" "$RECENTLY_SUCCEEDED" "$RECENTLY_FAILED" "$FAILURE_CAUSES"
