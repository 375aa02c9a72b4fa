did 'run laptop vagrant up'
check 'Start the machines' '머신 시작'
[ "$(ssh m-k8s kubectl get nodes --request-timeout=1s | grep -cw Ready)" = 4 ]
eventually 'All four nodes are Ready' '노드 네 개가 모두 Ready 상태에 도달'
