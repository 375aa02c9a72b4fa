IFS='|' read -r schedule policy retries succeeded <<<"$(kubectl get cronjob backup -o jsonpath='{.spec.schedule}|{.spec.concurrencyPolicy}|{..backoffLimit}|{.status.lastSuccessfulTime}')"
[ "$policy" = Replace ]
mistake 'Replace stops the running backup when the next is due. A backup takes longer than a minute, so none would ever finish.' 'Replace는 다음 실행 시각이 되면 실행 중인 백업을 중단합니다. 백업은 1분보다 오래 걸리므로 하나도 끝나지 못합니다.'
grep -Eqx '((\*|0-59)(/1)?( +\*(/1)?){4}|@every (1m|60s))' <<<"$schedule" && [ "$policy" = Forbid ]
check 'Due every minute, with no overlap' '겹치지 않게 1분마다 예약'
[ "$retries" = 1 ]
check 'A failed backup is retried once' '실패한 백업은 한 번 재시도'
[ -n "$succeeded" ]
eventually 'A backup finishes' '백업 하나 완료'
[ -s backup.yaml ]
check 'Your changes are in backup.yaml' 'backup.yaml에 변경 내용 저장'
file=$(kubectl create -f backup.yaml --dry-run=client -o jsonpath='{.spec.schedule}|{.spec.concurrencyPolicy}|{..backoffLimit}')
if [ "$file" = "$schedule|$policy|$retries" ]; then fact file applied "$policy" "$retries"; else fact file differs; fi
