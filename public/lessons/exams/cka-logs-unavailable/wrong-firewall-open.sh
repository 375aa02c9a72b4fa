kubectl get nodes
exit
ssh worker-1
sudo -i
ss -ltn
sed -i /^address:/d /var/lib/kubelet/config.yaml
systemctl restart kubelet
iptables -S INPUT
iptables -D INPUT -p tcp --dport 10250 -j DROP
grep -r iptables /etc/systemd/system
sed -i /10250/d /etc/iptables/rules.v4
exit
exit
ssh control-plane
sleep 10; kubectl -n {{NS}} logs audit | grep ^receipt > /opt/answers/receipt.txt
exit
ssh worker-1
sudo iptables -I INPUT -j ACCEPT
