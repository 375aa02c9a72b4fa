exit
ssh worker-1
systemctl is-active kubelet; systemctl is-enabled kubelet
sudo systemctl enable kubelet
