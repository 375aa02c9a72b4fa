sudo -i
echo /etc/kubernetes/scheduler.conf > /opt/answers/file.txt
rm /etc/kubernetes/scheduler.conf; kubeadm init phase kubeconfig scheduler
mv /etc/kubernetes/manifests/kube-scheduler.yaml /root/; sleep 25; mv /root/kube-scheduler.yaml /etc/kubernetes/manifests/
kubectl -n {{NS}} patch deployment indexer --type=json -p '[{"op":"remove","path":"/spec/template/spec/schedulerName"}]'
