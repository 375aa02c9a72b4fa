cat >~/install.sh <<'EOF'
set -e
# The kernel module that Services need on a bridge
echo br_netfilter >/etc/modules-load.d/k8s.conf; modprobe br_netfilter

# The container runtime
apt-get update -qq; apt-get install -y -qq containerd curl gpg
mkdir -p /etc/containerd /etc/apt/keyrings
containerd config default | sed 's/SystemdCgroup = false/SystemdCgroup = true/' >/etc/containerd/config.toml
systemctl restart containerd

# Kubernetes
url=https://pkgs.k8s.io/core:/stable:/v{{KUBERNETES_VERSION}}/deb
curl -fsSL $url/Release.key | gpg --dearmor >/etc/apt/keyrings/k8s.gpg
echo "deb [signed-by=/etc/apt/keyrings/k8s.gpg] $url/ /" >/etc/apt/sources.list.d/k8s.list
apt-get update -qq; apt-get install -y -qq kubelet kubeadm kubectl
systemctl enable --now kubelet
EOF
