ssh worker-1 ls /etc/cni/net.d | grep -q conf && ssh worker-2 ls /etc/cni/net.d | grep -q conf
check 'Both workers have the file' '두 워커에 파일 복사'
[ "$(kubectl get deployment shop -o jsonpath='{.status.readyReplicas}')" = 2 ] && [ "$SUCCEEDED" -gt 60 ]
eventually 'Both pods start, and customers arrive' '두 파드 시작과 고객 접속'
percent=$((100 * RECENTLY_FAILED / (RECENTLY_FAILED + RECENTLY_SUCCEEDED + 1)))
if [ $percent -ge 35 ] && [ $percent -le 65 ]; then fact half "$RECENTLY_SUCCEEDED" "$RECENTLY_FAILED"; fi
fact failed "$RECENTLY_FAILED"
