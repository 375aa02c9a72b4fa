[ "$FAILED" -gt 0 ] && [[ $FAILURE_CAUSES = *no-endpoints* ]]
mistake 'No pod was ready. A drain does not wait for replacements, so a pod must be ready on the other ship first.' '준비된 파드가 하나도 없었습니다. 드레인은 대체 파드를 기다리지 않으므로, 다른 배에 준비된 파드가 먼저 있어야 합니다.'
[ "$FAILED" -gt 0 ] && [[ $FAILURE_CAUSES != *no-endpoints* ]]
mistake 'Requests went to a pod that had stopped. Let a drain finish before you cut the power.' '멈춘 파드로 요청이 갔습니다. 드레인이 끝난 뒤에 전원을 끄세요.'
[ "$RECENTLY_SUCCEEDED" = 0 ] && [ "$FAILED" = 0 ]
mistake 'The traffic has been stopped. The customers have to keep coming.' '트래픽이 중지되었습니다. 손님은 계속 들어와야 합니다.'
boot=$(field node/worker-1 .status.nodeInfo.bootID) && [ "$boot" != "$(cat /tmp/boot-id-1)" ]
rebooted=$?
[ $rebooted = 0 ] || [[ $(kubectl get pods -o jsonpath='{..nodeName}') != *worker-1* ]]
check 'worker-1 is drained' 'worker-1 비우기'
[ $rebooted = 0 ]
check 'It is powered off and on again' '전원을 껐다가 다시 켜기'
[ $rebooted = 0 ] && holds node/worker-1 '.spec.unschedulable | not'
check 'It accepts pods again' '다시 파드를 받게 하기'
[ $rebooted = 0 ] && node_ready worker-1
eventually 'It reports Ready' 'Ready 상태로 복귀'
