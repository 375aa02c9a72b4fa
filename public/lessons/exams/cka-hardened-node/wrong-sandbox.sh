echo {{MIRROR}}.invalid/base/sandbox:3.10 > /opt/answers/image.txt
exit
ssh worker-1
sudo -i
sed -i 's/^disabled_plugins.*/disabled_plugins = []/' /etc/containerd/config.toml
systemctl restart containerd; systemctl restart kubelet
