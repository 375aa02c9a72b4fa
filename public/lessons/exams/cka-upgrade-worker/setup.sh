set -e
mkdir -p /opt/answers
kubectl create namespace "$NS"
add_app billing 1 'nodeName: control-plane'
ssh worker-1 bash -e <<'EOF'
version={{KUBERNETES_VERSION}}; previous=1.$((${version#1.} - 1))
sed -i s/v$version/v$previous/ /etc/apt/sources.list.d/kubernetes.list
apt-get update
apt-get install -y --allow-downgrades --allow-change-held-packages {kubeadm,kubelet,kubectl}="$previous.1-*"
apt-mark hold kubeadm kubelet kubectl
echo 'maxPods: 60' >> /var/lib/kubelet/config.yaml
systemctl daemon-reload
systemctl restart kubelet
EOF
kubectl cordon worker-2
add_app sessions 2 'volumes: [{name: cache, emptyDir: {}}]'
await_deployments
kubectl uncordon worker-2
k get pods -l app=sessions -o name > /var/tmp/.sessions
