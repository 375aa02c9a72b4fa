kubectl get job report
check 'The report is submitted' '보고서 제출'
[ "$(kubectl get job report -o jsonpath='{.status.ready}')" = 2 ] && [ "$FAILED" -gt 120 ]
eventually 'The scheduler has decided' '스케줄러의 결정'
fact shop "$(kubectl get pods -l app=shop -o jsonpath='{..phase} {..priority}')" low "$(field priorityclass/low .value)" "$RECENTLY_SUCCEEDED" "$FAILED"
