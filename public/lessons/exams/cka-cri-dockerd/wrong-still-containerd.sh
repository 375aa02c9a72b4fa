exit
ssh worker-1
sudo -i
dpkg -i /opt/packages/cri-dockerd.deb
systemctl enable --now cri-docker.service
systemctl restart kubelet
exit
exit
ssh control-plane
kubectl uncordon worker-1
