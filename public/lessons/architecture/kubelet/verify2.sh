! ssh worker-1 systemctl is-active kubelet
check 'The kubelet is stopped' 'kubelet 중지'
[ "$(kubectl get node worker-1 -o jsonpath='{.status.conditions[?(@.type=="Ready")].status}')" = Unknown ] && [ "$FAILED" -gt 40 ]
eventually 'About a minute passes' '1분쯤 기다리기'
fact failed "$FAILED" process "$(ssh worker-1 pgrep -x shop)"
