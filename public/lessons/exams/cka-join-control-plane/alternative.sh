exit
key=$(ssh control-plane-2 sudo kubeadm certs certificate-key)
ssh control-plane-2 sudo kubeadm init phase upload-certs --upload-certs --certificate-key $key
join=$(ssh control-plane-2 sudo kubeadm token create --print-join-command --certificate-key $key)
ssh control-plane-3 sudo $join
