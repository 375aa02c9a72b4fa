exit
ssh worker-1
sudo -i
sed -i 's/v1\.[0-9]*/v{{KUBERNETES_VERSION}}/' /etc/apt/sources.list.d/kubernetes.list; apt-get update; apt-mark unhold kubeadm kubelet kubectl
exit
exit
ssh control-plane
kubectl drain worker-1 --ignore-daemonsets --delete-emptydir-data
exit
ssh worker-1
sudo -i
apt-get install -y kubeadm kubelet kubectl; kubeadm upgrade node; apt-mark hold kubeadm kubelet kubectl; systemctl restart kubelet
exit
exit
ssh control-plane
kubectl uncordon worker-1
