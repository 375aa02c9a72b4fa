kubectl get nodes
exit
ssh worker-1 sudo kubeadm reset -f
ssh worker-1 sudo sysctl --system
join=$(ssh control-plane sudo kubeadm token create --print-join-command)
ssh worker-1 sudo $join
ssh control-plane
kubectl label node worker-1 pool={{POOL}}
