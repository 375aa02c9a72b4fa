state=$(kubectl get pod kube-apiserver-control-plane -n kube-system --request-timeout=1s -o jsonpath='{..restartCount}')
[ "$state" != 0 ]
check 'The API server goes down' 'API 서버 중단'
[ "$state" -gt 0 ] && kubectl get --raw /readyz --request-timeout=1s
eventually 'The control plane settles' '컨트롤 플레인 안정화'
if did 'started kube-system/etcd\S+' && did 'started kube-system/kube-scheduler\S+'; then fact restarted all "$state"; else fact restarted part; fi
