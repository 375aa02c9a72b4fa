set -e
kubectl create configmap "$NAME" --from-literal=total=42
kubectl get configmap "$NAME" -o jsonpath='{.metadata.uid}' > /tmp/.restore-uid
pki=/etc/kubernetes/pki/etcd
ssh control-plane etcdctl --cacert $pki/ca.crt --cert $pki/server.crt --key $pki/server.key snapshot save /root/backup.db
kubectl delete configmap "$NAME"
