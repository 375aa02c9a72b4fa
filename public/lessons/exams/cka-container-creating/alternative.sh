echo {{PLUGIN}} > /opt/answers/plugin.txt
exit
scp -p control-plane:/opt/cni/bin/bridge worker-1:
ssh worker-1
sudo mv /etc/cni/net.d/05-trial.conflist /etc/cni/net.d/05-trial.disabled
sudo cp -p bridge /opt/cni/bin/
exit
ssh control-plane
kubectl -n {{NS}} delete pods -l app=media
