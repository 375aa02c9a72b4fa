kubectl get nodes --request-timeout=5s
check 'kubectl lists the nodes' 'kubectl로 노드를 조회할 수 있습니다'
