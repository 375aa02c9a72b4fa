set -e
mkdir -p /srv/backup
pki=/etc/kubernetes/pki/etcd
etcdctl --cacert $pki/ca.crt --cert $pki/server.crt --key $pki/server.key snapshot save /srv/backup/initial.db
etcdutl snapshot status /srv/backup/initial.db -w json | jq .revision > /var/tmp/.initial-revision
mkdir -p /opt/answers
kubectl create namespace "$NS"
add_app billing 1 'nodeName: control-plane'
await_deployments
