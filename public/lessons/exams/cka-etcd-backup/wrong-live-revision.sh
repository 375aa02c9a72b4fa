sudo -i
pki=/etc/kubernetes/pki/etcd
etcdctl --endpoints https://127.0.0.1:2379 --cacert $pki/ca.crt --cert $pki/healthcheck-client.crt --key $pki/healthcheck-client.key snapshot save /srv/backup/{{FILE}}.db
chmod 600 /srv/backup/{{FILE}}.db
etcdutl snapshot restore /srv/backup/{{FILE}}.db --data-dir /var/lib/etcd-verify
tar -czf /srv/backup/pki.tar.gz -C /etc/kubernetes pki
sleep 10; etcdctl --cacert $pki/ca.crt --cert $pki/server.crt --key $pki/server.key endpoint status -w json | jq '.[0].Status.header.revision' > /opt/answers/revision.txt
