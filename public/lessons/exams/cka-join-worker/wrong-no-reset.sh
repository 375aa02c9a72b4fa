kubectl get nodes
exit
join=$(ssh control-plane sudo kubeadm token create --print-join-command)
ssh worker-1 sudo $join
ssh control-plane
kubectl label node worker-1 pool={{POOL}}
kubeadm token list | awk 'NR > 1 { print $1 }' | xargs kubeadm token delete
