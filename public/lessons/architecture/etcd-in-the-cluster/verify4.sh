etcdutl snapshot status /root/backup.db
check '/root/backup.db can restore etcd' 'etcd를 복원할 수 있는 /root/backup.db 저장'
