[ "$(kubectl get deployment "$APP" -o jsonpath='{.status.readyReplicas}')" = 1 ]
check 'The application is running' '애플리케이션이 실행 중입니다'
[ "$(kubectl exec "deployment/$APP" -- cat /data/book)" = "saved-$SEED" ]
check 'It has its old data' '기존 데이터가 있습니다' 3
