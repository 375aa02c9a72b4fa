exit
ssh worker-1
sudo -i
apt-get update; apt-get install -y containerd
sed -i 's|crio/crio|containerd/containerd|' /etc/crictl.yaml
sed -i 's|crio/crio|containerd/containerd|' /etc/default/kubelet; systemctl restart kubelet
exit
exit
ssh control-plane
kubectl uncordon worker-1
