kubectl logs "deployment/$APP" -c tail | grep -q processed
check 'The container tail prints the log' 'tail 컨테이너가 로그를 출력합니다'
kubectl get deployment "$APP" -o jsonpath='{..containers[?(@.name=="busybox")].command}' | grep -q 'app.log; sleep 10' && kept "deployment/$APP" '.spec.template.spec.containers[] | select(.name == "busybox") | .command, .args'
check 'The application is unchanged' '애플리케이션이 변경되지 않았습니다' 0
