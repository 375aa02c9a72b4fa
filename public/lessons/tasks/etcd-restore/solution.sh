ssh control-plane
etcdutl snapshot restore /root/backup.db --data-dir /var/lib/etcd-restored --bump-revision 1000000 --mark-compacted
mkdir /root/stopped; mv /etc/kubernetes/manifests/*.yaml /root/stopped/; sleep 45
sed -i 's|path: /var/lib/etcd$|path: /var/lib/etcd-restored|' /root/stopped/etcd.yaml
mv /root/stopped/*.yaml /etc/kubernetes/manifests/
exit
