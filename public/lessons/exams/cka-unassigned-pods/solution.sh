sudo -i
kubectl -n kube-system logs kube-scheduler-control-plane --tail=3
echo /etc/kubernetes/scheduler.conf > /opt/answers/file.txt
sed -i s/:{{PORT}}/:6443/ /etc/kubernetes/scheduler.conf
crictl stop $(crictl ps -q --name kube-scheduler)
kubectl -n {{NS}} get deployment indexer -o yaml | sed 's/schedulerName: batch-scheduler/schedulerName: default-scheduler/' | kubectl replace -f -
