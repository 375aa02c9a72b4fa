grep -q '^tally-.*: no shard number' /opt/answers/tally.log
check 'The log of the failed pod is saved' '실패한 파드의 로그가 저장되었습니다' 1
holds job/tally ".status.succeeded == $COUNT and .spec.completions == $COUNT" && [ "$(k logs -l job-name=tally | grep '^counted shard' | sort -u | wc -l)" = "$COUNT" ]
check 'Every shard was processed' '모든 샤드가 처리되었습니다' 3
holds job/tally '.spec | .parallelism == 2 and .backoffLimit == 3 and .activeDeadlineSeconds == 240'
check 'The Job has the required parallelism and limits' '잡의 병렬 수와 제한이 맞습니다' 2
[ "$(field job/import .status.succeeded)" = 1 ]
check 'The Job import is kept' 'import 잡이 그대로 있습니다' 0
! k get job tally || kept job/tally '.spec.template.spec.containers[] | .command, .args'
check 'tally keeps its command' 'tally의 명령이 그대로입니다' 0
