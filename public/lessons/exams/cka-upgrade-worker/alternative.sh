kubectl cordon worker-1; kubectl -n {{NS}} rollout restart deployment sessions; kubectl -n {{NS}} rollout status deployment sessions
exit
ssh worker-1
sudo -i
sed -i 's/v1\.[0-9]*/v{{KUBERNETES_VERSION}}/' /etc/apt/sources.list.d/kubernetes.list
apt-get update; apt-get install -y --allow-change-held-packages {kubeadm,kubelet,kubectl}={{KUBERNETES_VERSION}}.2-1.1; apt-mark hold kubeadm kubelet kubectl; kubeadm upgrade node; systemctl daemon-reload; systemctl restart kubelet
exit
exit
ssh control-plane
kubectl uncordon worker-1
