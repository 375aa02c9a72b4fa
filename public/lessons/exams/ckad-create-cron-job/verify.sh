has_schedule heartbeat "30 $HOUR * * *"
check "heartbeat is scheduled daily at 0$HOUR:30" "heartbeat가 매일 0$HOUR:30에 실행되도록 예약되었습니다" 2
holds cronjob/heartbeat '.spec.suspend != true'
check 'It is not suspended' '일시 중지되어 있지 않습니다' 1
holds cronjob/heartbeat '.spec.jobTemplate.spec.template.spec.containers[0].image == "busybox:1.36"'
check 'It uses busybox:1.36' 'busybox:1.36 이미지를 사용합니다' 1
holds job/heartbeat-now '.metadata.ownerReferences[0].name == "heartbeat"'
check 'heartbeat-now was created from the CronJob' 'heartbeat-now가 크론잡으로부터 만들어졌습니다' 1
holds job/heartbeat-now '.status.succeeded > 0' && [ "$(k logs job/heartbeat-now)" = alive ]
check 'The Job completed with the output alive' '잡이 alive를 출력하고 완료되었습니다' 1
unchanged deployment/billing
check 'The Deployment billing is unchanged' 'billing 디플로이먼트가 그대로입니다' 0
report_extras cronjob/heartbeat
