kubectl get node control-plane
check 'kubectl reaches the new cluster' 'kubectl이 새 클러스터에 접속됩니다'
