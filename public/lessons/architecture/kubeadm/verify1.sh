ssh control-plane kubeadm version && ssh worker-1 kubeadm version
check 'Both machines have kubeadm' '두 머신에 kubeadm이 설치되었습니다'
