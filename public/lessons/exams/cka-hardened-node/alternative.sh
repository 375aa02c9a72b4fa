echo {{MIRROR}}.invalid/base/sandbox:3.10 > /opt/answers/image.txt
exit
ssh worker-1
sudo -i
containerd config default | sed '/SystemdCgroup/s/false/true/' > /etc/containerd/config.toml; systemctl restart containerd
