has_schedule "$NAME" "30 $HOUR * * *"
check 'The schedule is right' '스케줄이 맞습니다'
holds "cronjob/$NAME" '.spec.suspend != true'
check 'The CronJob is not suspended' '크론잡이 일시 중지되어 있지 않습니다'
holds job/trial ".metadata.ownerReferences[0].name == \"$NAME\""
check 'trial was created from the CronJob' 'trial이 크론잡으로부터 만들어졌습니다'
[[ "$(kubectl get cronjob "$NAME" -o jsonpath='{.spec.concurrencyPolicy}')" =~ Forbid|Replace ]]
check 'Runs cannot overlap' '실행이 겹치지 않습니다'
[ "$(kubectl get job trial -o jsonpath='{.status.succeeded}')" = 1 ] && kubectl logs job/trial | grep -q done
check 'The Job trial completed' 'trial 잡이 완료되었습니다'
report_extras "cronjob/$NAME"
