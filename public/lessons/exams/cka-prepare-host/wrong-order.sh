sudo -i
apt-get update; apt-get install -y curl gpg; mkdir -p /etc/apt/keyrings
curl -fsSL https://pkgs.k8s.io/core:/stable:/v{{KUBERNETES_VERSION}}/deb/Release.key | gpg --dearmor -o /etc/apt/keyrings/kubernetes.gpg
echo 'deb [signed-by=/etc/apt/keyrings/kubernetes.gpg] https://pkgs.k8s.io/core:/stable:/v{{KUBERNETES_VERSION}}/deb/ /' > /etc/apt/sources.list.d/kubernetes.list
apt-get update; apt-get install -y {kubeadm,kubelet,kubectl}='{{KUBERNETES_VERSION}}.{{PATCH}}-*'; apt-mark hold kubeadm kubelet kubectl
echo br_netfilter > /etc/modules-load.d/k8s.conf; modprobe br_netfilter
swapoff -a; sed -i '/swap/s/^/#/' /etc/fstab
echo net.ipv4.ip_forward=1 > /etc/sysctl.d/10-k8s.conf; sysctl -w net.ipv4.ip_forward=1
