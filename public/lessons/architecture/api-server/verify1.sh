kubectl get pod web
check 'You create the pod web' 'web 파드를 만듭니다'
