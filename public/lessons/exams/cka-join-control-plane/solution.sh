kubectl get nodes
exit
key=$(ssh control-plane-1 sudo kubeadm init phase upload-certs --upload-certs | tail -1)
join=$(ssh control-plane-1 sudo kubeadm token create --print-join-command)
ssh control-plane-3 sudo $join --control-plane --certificate-key $key
