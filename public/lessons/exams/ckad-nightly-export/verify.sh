has_schedule export "30 $HOUR * * 1-5" && holds cronjob/export '.spec.timeZone == "Asia/Seoul"'
check 'The schedule has the right times in Seoul' '스케줄이 서울 기준의 올바른 시각입니다' 1
holds cronjob/export '.spec.suspend != true'
check 'The CronJob is not suspended' '크론잡이 일시 중지되어 있지 않습니다' 1
holds cronjob/export '.spec.concurrencyPolicy == "Forbid"'
check 'A run is skipped while another is active' '이전 실행이 진행 중이면 건너뜁니다' 1
holds cronjob/export '.spec.jobTemplate.spec.activeDeadlineSeconds == 120'
check 'A Job is stopped after 120 seconds' '잡이 120초 뒤에 중지됩니다' 1
holds cronjob/export '.spec | .successfulJobsHistoryLimit == 2 and .failedJobsHistoryLimit == 4'
check 'The history has the required limits' '이력 보관 개수가 맞습니다' 1
[ "$(field job/export-trial .status.succeeded)" = 1 ] && k logs job/export-trial | grep -q "to $NS-exports" && field cronjob/export .spec.jobTemplate | grep -qE "bucket-name|$NS-exports"
check 'The trial run exported to the bucket' '시험 실행이 버킷으로 내보냈습니다' 3
holds configmap/storage '.data | keys == ["bucket-name"]' && unchanged configmap/storage
check 'The ConfigMap storage is unchanged' 'storage 컨피그맵이 그대로입니다' 0
unchanged cronjob/cleanup
check 'The CronJob cleanup is unchanged' 'cleanup 크론잡이 그대로입니다' 0
report_extras cronjob/export
# Four runs span up to five days.
holds cronjob/export '.spec.jobTemplate.spec.ttlSecondsAfterFinished | . != null and . < 5 * 86400'
extra_setting CronJob/export 'loses its Job history to ttlSecondsAfterFinished' 'ttlSecondsAfterFinished 때문에 잡 기록이 삭제됩니다'
