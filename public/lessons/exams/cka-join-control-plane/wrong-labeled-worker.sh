exit
join=$(ssh control-plane-1 sudo kubeadm token create --print-join-command)
ssh control-plane-3 sudo $join
ssh control-plane-1 kubectl label node control-plane-3 node-role.kubernetes.io/control-plane=
