[ "$(ssh m-k8s kubectl get nodes | grep -cw Ready)" = 4 ]
check 'All four nodes are Ready' '노드 4개가 모두 Ready 상태입니다'
