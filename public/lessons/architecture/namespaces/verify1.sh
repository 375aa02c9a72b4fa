kubectl get pod web -n dev && kubectl get pod web -n production
check 'Both namespaces have a pod web' '두 네임스페이스에 모두 web 파드가 있습니다'
