[ "$(kubectl get pods -l app="$APP" -o wide | grep -c 'Running.*worker-')" = 2 ]
check 'Both pods run on workers' '두 파드가 워커에서 실행됩니다'
[ "$(kubectl get deployment "$APP" -o jsonpath='{..requests.cpu}')" = 200m ] && [ "$(kubectl get deployment "$APP" -o jsonpath='{.status.readyReplicas}')" = 2 ]
check 'They run with a request of 200m' '요청량 200m으로 실행됩니다'
