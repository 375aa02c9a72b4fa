ssh control-plane kubeadm init --pod-network-cidr=10.244.0.0/16 2>&1 | grep -q 'WARNING Swap'
check 'Swap is a warning'
! ssh control-plane test -e /etc/kubernetes/manifests/etcd.yaml
check 'Nothing is built'
