sudo -i
printf '%s\n' etcd-cafile {{FLAG}} > /opt/answers/flags.txt
for type in crt key; do cp /etc/kubernetes/pki/etcd/server.$type /etc/kubernetes/pki/etcd/etcd-server.$type; done
sed -i '/--etcd-cafile/s|pki/ca.crt|pki/etcd/ca.crt|' /etc/kubernetes/manifests/kube-apiserver.yaml
