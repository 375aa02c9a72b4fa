sudo -i
crictl logs --tail=3 $(crictl ps -a -q --name etcd | head -n 1)
printf '%s\n' --{{FLAG}} --etcd-cafile > /opt/answers/flags.txt
sed -i 's|/etcd-server[.]|/server.|' /etc/kubernetes/manifests/etcd.yaml
grep etcd /etc/kubernetes/manifests/kube-apiserver.yaml
sed -i '/--etcd-cafile/s|pki/ca.crt|pki/etcd/ca.crt|' /etc/kubernetes/manifests/kube-apiserver.yaml
