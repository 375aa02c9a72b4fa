ssh {{NODE}} systemctl is-active kubelet
check 'The stopped part runs again' '멈춘 부분 다시 실행'
[ "$(kubectl get nodes --no-headers | grep -c ' Ready')" = 3 ]
eventually 'All three nodes are Ready' '노드 세 개가 모두 Ready 상태에 도달'
