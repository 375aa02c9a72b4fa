echo {{SERVER}} > /opt/answers/nameserver.txt
exit
ssh worker-1
sudo -i
kubeadm upgrade node phase kubelet-config; systemctl restart kubelet
exit
exit
ssh control-plane
kubectl -n {{NS}} delete pods -l app=portal
echo '{"apiVersion":"networking.k8s.io/v1","kind":"NetworkPolicy","metadata":{"name":"dns"},"spec":{"podSelector":{"matchLabels":{"app":"portal"}},"policyTypes":["Egress"],"egress":[{"ports":[{"port":53,"protocol":"UDP"}]}]}}' | kubectl -n {{NS}} apply -f -
