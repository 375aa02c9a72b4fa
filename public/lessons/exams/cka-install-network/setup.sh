set -e
cat > /tmp/install.sh <<'EOF'
set -e
swapoff -a; sed -i '/swap/s/^/#/' /etc/fstab
echo br_netfilter > /etc/modules-load.d/k8s.conf; modprobe br_netfilter
echo net.ipv4.ip_forward=1 > /etc/sysctl.d/k8s.conf; sysctl --system
apt-get update; apt-get install -y containerd curl gpg
mkdir -p /etc/containerd /etc/apt/keyrings
containerd config default | sed '/SystemdCgroup/s/false/true/' > /etc/containerd/config.toml
systemctl restart containerd
url=https://pkgs.k8s.io/core:/stable:/v{{KUBERNETES_VERSION}}/deb
curl -fsSL $url/Release.key | gpg --dearmor -o /etc/apt/keyrings/k8s.gpg
echo "deb [signed-by=/etc/apt/keyrings/k8s.gpg] $url/ /" > /etc/apt/sources.list.d/k8s.list
apt-get update; apt-get install -y kubelet kubeadm kubectl
systemctl enable --now kubelet
EOF
bash /tmp/install.sh
ssh worker-1 bash < /tmp/install.sh
rm /tmp/install.sh
kubeadm init --pod-network-cidr="$RANGE.0.0/16"
mkdir -p ~/.kube
cp /etc/kubernetes/admin.conf ~/.kube/config
ssh worker-1 "$(kubeadm token create --print-join-command)"
mkdir -p /opt/answers
kubectl create namespace "$NS"
add_app billing 1 'nodeName: control-plane'
add_app web 1
add_app guest 1
k apply -f - <<'EOF'
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: billing}
spec:
  podSelector: {matchLabels: {app: billing}}
  ingress: [{from: [{podSelector: {matchLabels: {app: web}}}]}]
EOF
