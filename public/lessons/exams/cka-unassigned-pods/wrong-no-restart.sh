sudo -i
echo /etc/kubernetes/scheduler.conf > /opt/answers/file.txt
sed -i s/:{{PORT}}/:6443/ /etc/kubernetes/scheduler.conf
kubectl -n {{NS}} patch deployment indexer -p '{"spec":{"template":{"spec":{"schedulerName":"default-scheduler"}}}}'
