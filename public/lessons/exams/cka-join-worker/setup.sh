set -e
mkdir -p /opt/answers
kubectl create namespace "$NS"
add_app billing 1 'nodeName: control-plane'
kubectl drain worker-1 --ignore-daemonsets --delete-emptydir-data
ssh worker-1 bash -e <<'EOF'
kubeadm reset -f
ip link delete cni0 || true
mkdir -p /etc/kubernetes/pki
openssl req -x509 -newkey rsa:2048 -nodes -keyout /tmp/old.key -subj /CN=kubernetes -out /etc/kubernetes/pki/ca.crt
rm /tmp/old.key
kubectl config set-cluster old --server=https://192.168.1.200:6443 --kubeconfig=/etc/kubernetes/kubelet.conf
sysctl -w net.ipv4.ip_forward=0
EOF
kubectl delete node worker-1
add_app render 2 "nodeSelector: {pool: $POOL}"
k wait deployment/billing --for=condition=Available --timeout=2m
