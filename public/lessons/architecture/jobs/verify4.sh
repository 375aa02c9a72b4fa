kubectl get cronjob stock
check 'Create the CronJob' '크론잡 만들기'
[ "$(kubectl get pods --field-selector=status.phase=Running -o name | grep -c stock-)" -ge 2 ]
eventually 'The second run is due' '두 번째 실행 기다리기'
