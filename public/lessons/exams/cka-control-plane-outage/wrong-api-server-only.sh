sudo -i
printf '%s\n' --{{FLAG}} --etcd-cafile > /opt/answers/flags.txt
sed -i '/--etcd-cafile/s|pki/ca.crt|pki/etcd/ca.crt|' /etc/kubernetes/manifests/kube-apiserver.yaml
