kubectl get node control-plane
check 'kubectl reaches the new cluster' 'kubectl이 새 클러스터에 접속할 수 있습니다'
