kubectl uncordon worker-1
exit
ssh worker-1
sudo apt-get update; sudo apt-get install -y containerd
sudo mkdir -p /etc/containerd
sudo tee /etc/containerd/config.toml <<'EOF'
version = 3
[plugins.'io.containerd.cri.v1.runtime'.containerd.runtimes.runc]
runtime_type = 'io.containerd.runc.v2'
[plugins.'io.containerd.cri.v1.runtime'.containerd.runtimes.runc.options]
SystemdCgroup = true
EOF
sudo systemctl restart containerd
sudo crictl config --set runtime-endpoint=unix:///run/containerd/containerd.sock
sudo rm /etc/default/kubelet; sudo systemctl restart kubelet
