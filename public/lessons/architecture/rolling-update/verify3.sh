[ -n "$(kubectl get deployment shop -o jsonpath='{..preStop}')" ]
check 'The template has a preStop hook' '템플릿에 preStop 훅 적용'
pods=$(kubectl get pods -l app=shop -o jsonpath='{range .items[*]}hook={..preStop}{"\n"}{end}')
! grep -qx 'hook=' <<<"$pods" && [ "$RECENTLY_FAILED" = 0 ]
eventually 'The update finishes' '업데이트 완료'
# kube-proxy may lag by a second for each of three pods, at 20 requests a second.
if [ "$FAILED" -le 60 ] && [[ $FAILURE_CAUSES = *pod-terminating* ]]; then fact few "$FAILED"; fi
fact failed "$FAILED"
