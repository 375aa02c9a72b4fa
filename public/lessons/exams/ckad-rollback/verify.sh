good=$(cat /var/tmp/.revision)
last=$((COUNT - 1))
[ "$(xargs < /opt/answers/booking-revision.txt)" = "$good" ]
check 'The file names the revision of the healthy pods' '파일에 정상 파드의 리비전이 적혀 있습니다' 1
[ "$(field statefulset/booking .status.updateRevision)" = "$good" ]
check 'The template is that revision again' '템플릿이 그 리비전으로 돌아왔습니다' 2
[ "$(field statefulset/booking .status.readyReplicas)" = "$COUNT" ] && curl -fsm 2 "$(field "pod/booking-$last" .status.podIP):8080" | grep -q '^shop 1'
check 'All pods are ready with the old version' '모든 파드가 이전 버전으로 준비되었습니다' 2
[ "$(field statefulset/booking .spec.updateStrategy.rollingUpdate.partition)" = "$last" ]
check 'The next change reaches only the last pod' '다음 변경이 마지막 파드에만 적용됩니다' 2
[ "$(k get pods $(seq -f booking-%g 0 $((last - 1))) -o jsonpath='{.items[*].metadata.uid}')" = "$(cat /var/tmp/.healthy)" ]
check 'The healthy pods were not replaced' '정상 파드가 교체되지 않았습니다' 0
unchanged deployment/billing
check 'The Deployment billing is unchanged' 'billing 디플로이먼트가 그대로입니다' 0
available billing
check 'billing is available' 'billing 디플로이먼트가 사용 가능합니다' 0
