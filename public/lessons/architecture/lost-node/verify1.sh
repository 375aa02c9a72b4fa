ready=$(kubectl get node worker-1 -o jsonpath='{.status.conditions[?(@.type=="Ready")].status}')
did 'ok worker-1 .*network-fault start' || [ "$ready" = Unknown ]
check 'worker-1 is cut off' 'worker-1의 연결 끊기'
[ "$ready" = Unknown ] && [ "$RECENTLY_FAILED" = 0 ] && settled=1
eventually 'The control plane reacts' '컨트롤 플레인 대응'
[ -z "$settled" ] && ! ping -c 1 -W 1 worker-1
mistake 'Your laptop cannot reach worker-1 either, and the next step logs in to it. Use the script, which leaves that connection open.' '노트북에서도 worker-1에 접속할 수 없는데, 다음 단계에서는 이 머신에 로그인해야 합니다. 그 연결은 남겨 두는 스크립트를 사용하세요.'
if [ "$ready" = Unknown ] && [ "$FAILED" -ge 50 ] && began=$(ssh -o ConnectTimeout=1 worker-1 stat -c %Y /run/network-fault); then
  reacted=$(kubectl get node worker-1 -o jsonpath='{.status.conditions[?(@.type=="Ready")].lastTransitionTime}')
  fact cut-off $(($(date -d "$reacted" +%s) - began)) "$FAILED"
fi
fact reacted
