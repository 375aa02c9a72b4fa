{{#FAULT=etcd}}ssh control-plane sed -i /--etcd-servers/s/2379/2380/ /etc/kubernetes/manifests/kube-apiserver.yaml{{/FAULT}}
{{#FAULT=certificate}}ssh control-plane sed -i /--tls-cert-file/s/apiserver.crt/api-server.crt/ /etc/kubernetes/manifests/kube-apiserver.yaml{{/FAULT}}
{{#FAULT=client}}sed -i s/:6443/:8443/ ~/.kube/config{{/FAULT}}
sleep 90
