[ "$(kubectl get node worker-1 -o jsonpath='{.status.conditions[?(@.type=="Ready")].status}')" = Unknown ]
check 'The control plane has lost contact with worker-1' '컨트롤 플레인과 worker-1의 연락이 끊겼습니다'
