ssh control-plane
apt-mark unhold kubeadm kubelet kubectl; apt-get update
apt-get install -y 'kubeadm={{KUBERNETES_VERSION}}.4-*'
kubeadm upgrade apply -y v{{KUBERNETES_VERSION}}.4
kubectl drain control-plane --ignore-daemonsets --delete-emptydir-data
apt-get install -y 'kubelet={{KUBERNETES_VERSION}}.4-*' 'kubectl={{KUBERNETES_VERSION}}.4-*'; apt-mark hold kubeadm kubelet kubectl
systemctl daemon-reload; systemctl restart kubelet
kubectl uncordon control-plane
exit
