set -e
kubectl cordon worker-1
ssh worker-1 bash -e <<EOF
systemctl disable --now kubelet
mkdir -p /etc/systemd/system/kubelet.service.d
grep '^ExecStart=' /usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf | sed 's|/usr/bin/|/usr/local/bin/|; 1i [Service]' > /etc/systemd/system/kubelet.service.d/$FILE.conf
sed -i 's|pki/ca.crt|pki/cluster-ca.crt|' /var/lib/kubelet/config.yaml
systemctl daemon-reload
systemctl start kubelet || true
EOF
add_app orders 2 'nodeSelector: {kubernetes.io/hostname: worker-1}'
kubectl wait node/worker-1 --for=condition=Ready=Unknown --timeout=2m
