exit
join=$(ssh control-plane-1 sudo kubeadm token create --print-join-command)
ssh control-plane-3 sudo $join --control-plane
