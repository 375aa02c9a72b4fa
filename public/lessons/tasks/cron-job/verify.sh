[[ "$(kubectl get cronjob "$NAME" -o jsonpath='{.spec.schedule}')" =~ ^30\ 0?$HOUR\ \*\ \*\ \*$ ]]
check 'The schedule is right' '스케줄이 맞습니다'
[[ "$(kubectl get cronjob "$NAME" -o jsonpath='{.spec.concurrencyPolicy}')" =~ Forbid|Replace ]]
check 'Runs cannot overlap' '실행이 겹치지 않습니다'
[ "$(kubectl get job trial -o jsonpath='{.status.succeeded}')" = 1 ] && kubectl logs job/trial | grep -q done
check 'The Job trial completed' 'trial 잡이 완료되었습니다'
