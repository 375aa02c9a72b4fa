sudo -i
printf '%s\n' --{{FLAG}} --etcd-cafile > /opt/answers/flags.txt
sed -i 's|/etcd-server[.]|/server.|' /etc/kubernetes/manifests/etcd.yaml
