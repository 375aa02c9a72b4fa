set -e
mkdir -p /opt/answers
kubectl create namespace "$NS"
add_app billing 1 'nodeName: control-plane'
kubectl drain worker-1 --ignore-daemonsets --delete-emptydir-data
ssh worker-1 bash -e <<'EOF'
systemctl stop kubelet
crictl rmp -f $(crictl pods -q)
apt-get purge -y containerd
rm -rf /etc/containerd
echo 'runtime-endpoint: unix:///run/crio/crio.sock' > /etc/crictl.yaml
echo 'KUBELET_EXTRA_ARGS=--container-runtime-endpoint=unix:///run/crio/crio.sock' > /etc/default/kubelet
systemctl start kubelet
EOF
add_app thumbnails 2 'nodeSelector: {kubernetes.io/hostname: worker-1}'
kubectl wait node/worker-1 --for=condition=Ready=Unknown --timeout=2m
