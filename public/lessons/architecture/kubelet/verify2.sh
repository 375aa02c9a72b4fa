state=$(ssh worker-1 systemctl is-active kubelet)
[ -z "$state" ]
mistake 'worker-1 is powered off or cut off, and the shop with it. Stop only the kubelet.' 'worker-1이 꺼졌거나 연결이 끊겨 shop에도 접속할 수 없습니다. kubelet만 중지하세요.'
[ "$state" = activating ]
mistake 'A crashed kubelet is restarted within seconds. Stop the service instead.' '비정상 종료한 kubelet은 몇 초 안에 재시작됩니다. 서비스를 중지하세요.'
[[ $state && $state != active ]]
check 'The kubelet is stopped' 'kubelet 중지'
[ "$(kubectl get node worker-1 -o jsonpath='{.status.conditions[?(@.type=="Ready")].status}')" = Unknown ] && [ "$FAILED" -gt 40 ]
eventually 'About a minute passes' '1분쯤 기다리기'
fact failed "$FAILED" process "$(ssh worker-1 pgrep -x shop)"
