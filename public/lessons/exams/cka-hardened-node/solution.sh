kubectl get nodes
exit
ssh worker-1
sudo -i
crictl info
grep -E 'disabled_plugins|sandbox' /etc/containerd/config.toml
sed -i 's/^disabled_plugins.*/disabled_plugins = []/' /etc/containerd/config.toml
sed -i 's|{{MIRROR}}.invalid/base/sandbox|registry.k8s.io/pause|' /etc/containerd/config.toml
systemctl restart containerd
systemctl restart kubelet
exit
exit
ssh control-plane
echo {{MIRROR}}.invalid/base/sandbox:3.10 > /opt/answers/image.txt
