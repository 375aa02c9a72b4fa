kubectl get nodes
kubectl drain worker-1 --ignore-daemonsets --delete-emptydir-data
exit
ssh worker-1
sudo -i
sed -i 's/v1\.[0-9]*/v{{KUBERNETES_VERSION}}/' /etc/apt/sources.list.d/kubernetes.list
apt-get update
apt-mark unhold kubeadm kubelet kubectl
apt-get install -y 'kubeadm={{KUBERNETES_VERSION}}.2-*'
apt-get install -y 'kubelet={{KUBERNETES_VERSION}}.2-*' 'kubectl={{KUBERNETES_VERSION}}.2-*'
apt-mark hold kubeadm kubelet kubectl
systemctl daemon-reload
systemctl restart kubelet
exit
exit
ssh control-plane
kubectl uncordon worker-1
