kubectl get job report
check 'The report is submitted' '보고서 제출'
[ "$(kubectl get job report -o jsonpath='{.status.ready}')" = 2 ] && [ "$FAILED" -gt 120 ]
eventually 'The scheduler has decided' '스케줄러의 결정'
