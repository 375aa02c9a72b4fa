kubectl uncordon worker-1
exit
ssh worker-1
sudo dpkg -i /opt/packages/cri-dockerd.deb
sudo systemctl enable --now cri-docker.socket
sudo sed -i 's|ARGS="|&--container-runtime-endpoint=unix:///run/cri-dockerd.sock |' /var/lib/kubelet/kubeadm-flags.env
sudo systemctl start kubelet
