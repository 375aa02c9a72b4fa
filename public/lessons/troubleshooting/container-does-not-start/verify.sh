[ "$(kubectl get pods -l app="$APP" -o jsonpath='{..spec.containers[0].image} {..containerStatuses[0].ready}')" = 'nginx:1.28 nginx:1.28 true true' ]
check 'Both pods run nginx:1.28' '두 파드가 모두 nginx:1.28을 실행합니다'
