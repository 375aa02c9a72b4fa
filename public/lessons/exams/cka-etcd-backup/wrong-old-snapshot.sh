sudo -i
cp /srv/backup/initial.db /srv/backup/{{FILE}}.db
chmod 600 /srv/backup/{{FILE}}.db
etcdutl snapshot restore /srv/backup/{{FILE}}.db --data-dir /var/lib/etcd-verify
tar -czf /srv/backup/pki.tar.gz -C /etc/kubernetes pki
etcdutl snapshot status /srv/backup/{{FILE}}.db -w json | jq .revision > /opt/answers/revision.txt
