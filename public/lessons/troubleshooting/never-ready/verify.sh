[ "$(kubectl get deployment "$APP" -o jsonpath='{.status.readyReplicas}')" = 2 ]
check 'Both pods are ready' '두 파드가 준비되었습니다'
[ -n "$(kubectl get deployment "$APP" -o jsonpath='{..readinessProbe}')" ] && holds "deployment/$APP" '.spec.template.spec.containers[0].readinessProbe.exec.command // [] | join(" ") | test("^(\\S*sh -c )?(\\S*true|exit 0|echo[\\w ]*)$") | not'
check 'They still have a readiness probe that can fail' '실패를 감지할 수 있는 준비성 프로브가 그대로 있습니다' 0
