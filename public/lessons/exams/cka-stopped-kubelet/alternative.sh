exit
ssh worker-1 sudo systemctl enable kubelet
ssh worker-1 sudo systemctl restart kubelet
