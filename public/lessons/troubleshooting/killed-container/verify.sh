sleep 5
limit="$(kubectl get deployment "$APP" -o jsonpath='{..limits.memory}')"
[ "$(kubectl get pods -l app="$APP" -o jsonpath='{..containerStatuses[0].ready} {..restartCount}')" = 'true 0' ]
check 'The pod runs without restarts' '파드가 재시작 없이 실행됩니다'
echo "$limit" | awk '{ n = $0 + 0; base = /i$/ ? 1024 : 1000; if (/[kK]/) n *= base; if (/M/) n *= base ^ 2; if (/G/) n *= base ^ 3; if (/m/) n /= 1000; exit (/[TPE]/ || n <= 0 || n > 512 * 1024 ^ 2) }'
check 'The limit is at most 512Mi' '메모리 제한이 512Mi 이하입니다' 0
kubectl get deployment "$APP" -o jsonpath='{..command}' | grep -q "${SIZE}M"
check 'The command is unchanged' '명령이 변경되지 않았습니다' 0
