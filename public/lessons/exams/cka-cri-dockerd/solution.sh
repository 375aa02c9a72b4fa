exit
ssh worker-1
sudo -i
dpkg -i /opt/packages/cri-dockerd.deb
systemctl enable --now cri-docker.service
echo KUBELET_EXTRA_ARGS=--container-runtime-endpoint=unix:///run/cri-dockerd.sock > /etc/default/kubelet
systemctl restart kubelet
exit
exit
ssh control-plane
kubectl uncordon worker-1
