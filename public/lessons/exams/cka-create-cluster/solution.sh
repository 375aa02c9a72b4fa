sudo kubeadm init --pod-network-cidr=10.244.0.0/16 --service-cidr={{SERVICES}}
mkdir -p ~/.kube
sudo cp /etc/kubernetes/admin.conf ~/.kube/config
sudo chown $(id -u):$(id -g) ~/.kube/config
kubectl apply -f https://github.com/flannel-io/flannel/releases/latest/download/kube-flannel.yml
exit
join=$(ssh control-plane sudo kubeadm token create --print-join-command)
ssh worker-1 sudo $join
