! ping -c 1 -W 1 worker-1
check 'worker-1 is off' 'worker-1 끄기'
did 'read pods (kube-system/)?\*(?!.*nodeName==?(?!=|worker-1\b))'
check 'You have listed its pods' '그 노드의 파드 조회'
[ "$FAILED" -gt 700 ]
eventually 'More than a minute passes' '1분 넘게 지켜보기'
fact outage "$FAILED" "$(kubectl get deployment shop -o jsonpath='{.status.readyReplicas}')" $FAILURE_CAUSES
