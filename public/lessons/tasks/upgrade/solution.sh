ssh control-plane
apt-mark unhold kubeadm kubelet kubectl; apt-get update
apt-get install -y 'kubeadm=1.36.4-*'
kubeadm upgrade apply -y v1.36.4
kubectl drain control-plane --ignore-daemonsets --delete-emptydir-data
apt-get install -y 'kubelet=1.36.4-*' 'kubectl=1.36.4-*'; apt-mark hold kubeadm kubelet kubectl
systemctl daemon-reload; systemctl restart kubelet
kubectl uncordon control-plane
exit
