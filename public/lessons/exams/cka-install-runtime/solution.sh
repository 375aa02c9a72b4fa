kubectl get nodes
exit
ssh worker-1
sudo -i
apt-get update
apt-get install -y containerd
mkdir -p /etc/containerd
containerd config default | sed '/SystemdCgroup/s/false/true/' > /etc/containerd/config.toml
systemctl restart containerd
sed -i 's|crio/crio|containerd/containerd|' /etc/crictl.yaml /etc/default/kubelet
systemctl restart kubelet
exit
exit
ssh control-plane
kubectl uncordon worker-1
