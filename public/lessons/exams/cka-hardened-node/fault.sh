set -e
ssh worker-1 bash -e <<EOF
containerd config default | sed -E 's/SystemdCgroup = false/SystemdCgroup = true/; s/^disabled_plugins.*/disabled_plugins = ["io.containerd.grpc.v1.cri"]/; s|registry.k8s.io/pause:[0-9.]+|$MIRROR.invalid/base/sandbox:3.10|' > /etc/containerd/config.toml
systemctl restart containerd
systemctl restart kubelet
EOF
kubectl wait node/worker-1 --for=condition=Ready=False --timeout=2m
add_app search 2 'nodeSelector: {kubernetes.io/hostname: worker-1}'
