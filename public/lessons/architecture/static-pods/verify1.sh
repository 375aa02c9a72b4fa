state=$(kubectl get pod kube-apiserver-control-plane -n kube-system --request-timeout=1s -o jsonpath='{..restartCount}')
[ "$state" != 0 ]
check 'The machine is restarted' '머신 재시작'
[ "$state" -gt 0 ] && kubectl get --raw /readyz --request-timeout=1s
eventually 'The machine finishes booting' '부팅 완료'
