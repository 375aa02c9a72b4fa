exit
ssh worker-1
sudo -i
sed -i /^address:/d /var/lib/kubelet/config.yaml; systemctl restart kubelet
iptables -D INPUT -p tcp --dport 10250 -j DROP
exit
exit
ssh control-plane
sleep 10; kubectl -n {{NS}} logs audit | grep ^receipt > /opt/answers/receipt.txt
