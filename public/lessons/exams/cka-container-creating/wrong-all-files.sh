echo {{PLUGIN}} > /opt/answers/plugin.txt
exit
ssh worker-1
sudo -i
rm /etc/cni/net.d/*
apt-get update; apt-get install -y --reinstall kubernetes-cni
