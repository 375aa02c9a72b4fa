sudo -i
pki=/etc/kubernetes/pki/etcd
etcdctl --endpoints https://127.0.0.1:2379 --cacert $pki/ca.crt --cert $pki/healthcheck-client.crt --key $pki/healthcheck-client.key snapshot save /srv/backup/{{FILE}}.db
chmod 600 /srv/backup/{{FILE}}.db
etcdutl snapshot restore /srv/backup/{{FILE}}.db --data-dir /var/lib/etcd-verify
tar -czf /srv/backup/pki.tar.gz -C /etc/kubernetes pki/ca.key pki/sa.key pki/etcd/ca.key
etcdutl snapshot status /srv/backup/{{FILE}}.db -w json | jq .revision > /opt/answers/revision.txt
