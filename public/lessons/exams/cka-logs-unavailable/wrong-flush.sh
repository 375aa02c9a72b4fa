exit
ssh worker-1
sudo -i
sed -i /^address:/d /var/lib/kubelet/config.yaml; systemctl restart kubelet
iptables -F INPUT; rm /etc/iptables/rules.v4
exit
exit
ssh control-plane
sleep 10; kubectl -n {{NS}} logs audit | grep ^receipt > /opt/answers/receipt.txt
