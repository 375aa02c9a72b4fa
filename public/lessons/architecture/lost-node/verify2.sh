kubectl get pods | grep -q Terminating
check 'The pods of worker-1 are evicted' 'worker-1의 파드가 축출되었습니다'
