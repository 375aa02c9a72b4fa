[ "$(kubectl get node worker-1 -o jsonpath='{.status.conditions[?(@.type=="Ready")].status}')" = Unknown ]
check 'The state of worker-1 is Unknown' 'worker-1의 상태가 Unknown입니다'
