uid=$(kubectl get pod shop-worker-1 -o jsonpath='{.metadata.uid}')
[ "$uid" != "$(cat /tmp/mirror-uid)" ]
check 'Delete the pod' '파드 삭제'
[ -n "$uid" ] && did 'delete pods' 'read pods'
check 'List the pods again' '파드 다시 조회'
pid=$(ssh worker-1 pgrep -x shop)
if [ "$pid" = "$(cat /tmp/shop-pid)" ]; then fact process "$pid"; else fact disturbed; fi
