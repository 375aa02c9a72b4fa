kubectl get pod web
check 'You create the pod web' 'web 파드 만들기'
