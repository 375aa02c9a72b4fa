kubectl exec client -- wget -qO- -T 2 "$APP"
check "client gets a response from $APP" "client가 $APP 서비스의 응답을 받습니다"
[ "$(kubectl get deployment "$APP" -o jsonpath='{.metadata.generation}')" = 1 ]
check 'The Deployment is unchanged' '디플로이먼트가 변경되지 않았습니다' 0
