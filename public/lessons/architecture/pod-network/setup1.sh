set -e
# Presets come with a pod network, so this cluster is built with kubeadm.
cat >/tmp/install.sh <<'EOF'
set -e
swapoff -a; sed -i '/swap/s/^/#/' /etc/fstab
echo br_netfilter >/etc/modules-load.d/k8s.conf; modprobe br_netfilter
echo net.ipv4.ip_forward=1 >/etc/sysctl.d/k8s.conf; sysctl --system
apt-get update; apt-get install -y containerd curl gpg
mkdir -p /etc/containerd /etc/apt/keyrings /etc/cni/net.d
containerd config default | sed 's/SystemdCgroup = false/SystemdCgroup = true/' >/etc/containerd/config.toml
systemctl restart containerd
url=https://pkgs.k8s.io/core:/stable:/v{{KUBERNETES_VERSION}}/deb
curl -fsSL $url/Release.key | gpg --dearmor -o /etc/apt/keyrings/k8s.gpg
echo "deb [signed-by=/etc/apt/keyrings/k8s.gpg] $url/ /" >/etc/apt/sources.list.d/k8s.list
apt-get update; apt-get install -y kubelet kubeadm kubectl
systemctl enable --now kubelet
EOF
for machine in control-plane worker-1 worker-2; do ssh $machine bash </tmp/install.sh; done
ssh control-plane kubeadm init --pod-network-cidr=10.244.0.0/16
mkdir -p ~/.kube
scp control-plane:/etc/kubernetes/admin.conf ~/.kube/config
join=$(ssh control-plane kubeadm token create --print-join-command)
for machine in worker-1 worker-2; do ssh $machine "$join"; sleep 5; done
cat >~/20-bridge.conf <<EOF
{
  "cniVersion": "1.0.0",
  "name": "cbr0",
  "type": "bridge",
  "bridge": "cni0",
  "isDefaultGateway": true,
  "capabilities": { "ipRanges": true },
  "ipam": { "type": "host-local" }
}
EOF
# The spread constraint puts one pod on each worker, whichever becomes Ready first.
kubectl apply -f - <<EOF
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop}
spec:
  replicas: 2
  selector: {matchLabels: {app: shop}}
  template:
    metadata: {labels: {app: shop}}
    spec:
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
          nodeTaintsPolicy: Honor
          minDomains: 2
          labelSelector: {matchLabels: {app: shop}}
      containers: [{name: shop, image: "example/shop:1"}]
---
apiVersion: v1
kind: Service
metadata: {name: shop}
spec: {type: NodePort, selector: {app: shop}, ports: [{port: 80, targetPort: 8080, nodePort: 30080}]}
EOF
