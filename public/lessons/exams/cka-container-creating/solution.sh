kubectl -n {{NS}} describe pods -l app=media | grep FailedCreatePodSandBox
echo {{PLUGIN}} > /opt/answers/plugin.txt
exit
ssh worker-1
sudo -i
ls /etc/cni/net.d /opt/cni/bin
rm /etc/cni/net.d/05-trial.conflist
apt-get update
apt-get install -y --reinstall kubernetes-cni
