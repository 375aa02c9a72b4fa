sudo -i
pki=/etc/kubernetes/pki/etcd
kubectl -n kube-system exec etcd-control-plane -- etcdctl --cacert $pki/ca.crt --cert $pki/server.crt --key $pki/server.key snapshot save /var/lib/etcd/snapshot.db
install -m 400 /var/lib/etcd/snapshot.db /srv/backup/{{FILE}}.db; rm /var/lib/etcd/snapshot.db
etcdutl snapshot restore /srv/backup/{{FILE}}.db --data-dir /var/lib/etcd-verify
tar czf /srv/backup/pki.tar.gz /etc/kubernetes/pki
etcdutl snapshot status /srv/backup/{{FILE}}.db | cut -d, -f2 > /opt/answers/revision.txt
