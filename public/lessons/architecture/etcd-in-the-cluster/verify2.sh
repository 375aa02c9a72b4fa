etcdutl snapshot status /root/snapshot.db
check '/root/snapshot.db is a snapshot' '/root/snapshot.db가 스냅샷 파일입니다'
