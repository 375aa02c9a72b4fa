set -e
mkdir -p /opt/answers
kubectl create namespace "$NS"
add_app billing 1 'nodeName: control-plane'
ssh worker-1 bash -e <<'EOF'
sed -i /^evictionPressureTransitionPeriod/d /var/lib/kubelet/config.yaml
echo 'evictionPressureTransitionPeriod: 20s' >> /var/lib/kubelet/config.yaml
systemctl restart kubelet
mkdir -p /var/backups /var/spool/capture
fallocate -l 6G /var/backups/ledger.tar
EOF
ssh worker-1 sha256sum /var/lib/kubelet/config.yaml > /var/tmp/.kubelet-config
await_deployments
