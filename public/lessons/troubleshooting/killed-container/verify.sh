sleep 5
limit="$(kubectl get deployment "$APP" -o jsonpath='{..limits.memory}')"
[ "$(kubectl get pods -l app="$APP" -o jsonpath='{..containerStatuses[0].ready} {..restartCount}')" = 'true 0' ]
check 'The pod runs without restarts' '파드가 재시작 없이 실행됩니다'
[[ $limit =~ ^([0-9]+)Mi?$ ]] && [ "${BASH_REMATCH[1]}" -le 512 ]
check 'The limit is at most 512Mi' '메모리 제한이 512Mi 이하입니다' 0
kubectl get deployment "$APP" -o jsonpath='{..command}' | grep -q "${SIZE}M"
check 'The command is unchanged' '명령이 변경되지 않았습니다' 0
