kubectl get cronjob stock -o jsonpath='{.spec.schedule}' | grep -Eq '^[0-9]+ '
mistake 'That schedule runs at most once an hour. This step needs a run every minute.' '이 스케줄은 많아야 한 시간에 한 번 실행됩니다. 이 단계에서는 매분 실행해야 합니다.'
kubectl get cronjob stock
check 'Create the CronJob' '크론잡 만들기'
[ "$(kubectl get pods --field-selector=status.phase=Running -o name | grep -c stock-)" -ge 2 ]
eventually 'The second run is due' '두 번째 실행 기다리기'
fact active "$(kubectl get cronjob stock -o jsonpath='{.spec.concurrencyPolicy} {.status.active[*].name}')"
