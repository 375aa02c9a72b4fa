field cronjob/export .spec.schedule | grep -qiE "^30 +0?$HOUR +[*?] +\* +(1-5|mon-fri|1,2,3,4,5|mon,tue,wed,thu,fri)$" && holds cronjob/export '.spec | .timeZone == "Asia/Seoul" and .suspend != true'
check 'The CronJob will run at the right times' '크론잡이 올바른 시각에 실행됩니다' 2
holds cronjob/export '.spec | .concurrencyPolicy == "Forbid" and .jobTemplate.spec.activeDeadlineSeconds == 120 and .successfulJobsHistoryLimit == 2 and .failedJobsHistoryLimit == 4'
check 'Overlap, run time and history are limited' '중복 실행, 실행 시간, 이력이 제한됩니다' 2
[ "$(field job/export-trial .status.succeeded)" = 1 ] && k logs job/export-trial | grep -q "to $NS-exports" && field cronjob/export .spec.jobTemplate | grep -qE "bucket-name|$NS-exports"
check 'The trial run exported to the bucket' '시험 실행이 버킷으로 내보냈습니다' 3
holds configmap/storage '.data | keys == ["bucket-name"]' && unchanged configmap/storage
check 'The ConfigMap storage is unchanged' 'storage 컨피그맵이 그대로입니다' 0
unchanged cronjob/cleanup
check 'The CronJob cleanup is unchanged' 'cleanup 크론잡이 그대로입니다' 0
