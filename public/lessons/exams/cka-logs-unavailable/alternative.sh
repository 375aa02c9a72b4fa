exit
ssh worker-1
sudo -i
sed -i 's/^address:.*/address: 0.0.0.0/' /var/lib/kubelet/config.yaml; systemctl restart kubelet
iptables -I INPUT -p tcp -s 192.168.1.0/24 --dport 10250 -j ACCEPT; sed -i '1a -A INPUT -p tcp -s 192.168.1.0/24 --dport 10250 -j ACCEPT' /etc/iptables/rules.v4
exit
exit
ssh control-plane
sleep 10; kubectl -n {{NS}} logs audit | grep ^receipt > /opt/answers/receipt.txt
