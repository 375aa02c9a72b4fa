grep -q '^tally-.*: no shard number' /opt/answers/tally.log
check 'The log of the failed pod is saved' '실패한 파드의 로그가 저장되었습니다' 1
holds job/tally ".status.succeeded == $COUNT and .spec.completions == $COUNT" && [ "$(k logs -l job-name=tally | grep '^counted shard' | sort -u | wc -l)" = "$COUNT" ]
check 'Every shard was processed' '모든 샤드가 처리되었습니다' 3
holds job/tally '.spec.parallelism == 2'
check 'Two pods run at a time' '파드가 한 번에 2개씩 실행됩니다' 1
holds job/tally '.spec.backoffLimit == 3'
check 'The Job allows 3 retries' '잡이 재시도를 3번 허용합니다' 1
holds job/tally '.spec.activeDeadlineSeconds == 240'
check 'It is stopped after 240 seconds' '240초 뒤에 중지됩니다' 1
[ "$(field job/import .status.succeeded)" = 1 ]
check 'The Job import is kept' 'import 잡이 그대로 있습니다' 0
! k get job tally || kept job/tally '.spec.template.spec.containers[] | .command, .args'
check 'tally keeps its command' 'tally의 명령이 그대로입니다' 0
holds job/tally '.spec | (.backoffLimitPerIndex // 3) < 3 or any(.podFailurePolicy.rules[]?; (.action | startswith("Fail")) and (.onExitCodes | . != null and (.operator == "In") == any(.values[]; . == 1)))'
extra_setting Job/tally 'gives up before its 3 retries' '3회 재시도하기 전에 실패합니다'
