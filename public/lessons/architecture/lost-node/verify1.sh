ready=$(kubectl get node worker-1 -o jsonpath='{.status.conditions[?(@.type=="Ready")].status}')
did 'ok worker-1 .*network-fault start' || [ "$ready" = Unknown ]
check 'worker-1 is cut off' 'worker-1의 연결 끊기'
[ "$ready" = Unknown ] && [ "$RECENTLY_FAILED" = 0 ]
eventually 'The control plane reacts' '컨트롤 플레인 대응'
if [ "$ready" = Unknown ] && [ "$FAILED" -ge 50 ] && began=$(ssh -o ConnectTimeout=1 worker-1 stat -c %Y /run/network-fault); then
  reacted=$(kubectl get node worker-1 -o jsonpath='{.status.conditions[?(@.type=="Ready")].lastTransitionTime}')
  fact cut-off $(($(date -d "$reacted" +%s) - began)) "$FAILED"
fi
fact reacted
