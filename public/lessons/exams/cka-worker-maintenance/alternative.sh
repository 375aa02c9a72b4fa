echo /etc/systemd/system/kubelet.service.d/{{FILE}}.conf > /opt/answers/unit-file.txt
exit
ssh worker-1
sudo -i
ln -s /usr/bin/kubelet /usr/local/bin/kubelet; cp /etc/kubernetes/pki/ca.crt /etc/kubernetes/pki/cluster-ca.crt; systemctl enable kubelet; systemctl restart kubelet
exit
exit
ssh control-plane
kubectl patch node worker-1 -p '{"spec":{"unschedulable":false}}'
