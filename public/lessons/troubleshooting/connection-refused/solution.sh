{{#FAULT=client}}kubectl config view | grep server
sed -i s/:8443/:6443/ ~/.kube/config{{/FAULT}}{{#FAULT=etcd|certificate}}ssh control-plane
crictl logs --tail=3 $(crictl ps -a -q --name kube-apiserver | head -n 1)
sed -i '/--etcd-servers/s/2380/2379/; s/api-server.crt/apiserver.crt/' /etc/kubernetes/manifests/kube-apiserver.yaml
exit{{/FAULT}}
