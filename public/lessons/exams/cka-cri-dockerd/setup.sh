set -e
kubectl create namespace "$NS"
kubectl drain worker-1 --ignore-daemonsets --delete-emptydir-data
ssh worker-1 bash -e <<'EOF'
systemctl stop kubelet
crictl rmp -af
apt-get update
apt-get install -y docker.io
mkdir -p /opt/packages
curl -fsSLo /opt/packages/cri-dockerd.deb https://github.com/Mirantis/cri-dockerd/releases/download/v0.3.21/cri-dockerd_0.3.21.3-0.debian-bookworm_amd64.deb
EOF
add_app thumbnails 1 'nodeSelector: {kubernetes.io/hostname: worker-1}'
kubectl wait node/worker-1 --for=condition=Ready=Unknown --timeout=2m
