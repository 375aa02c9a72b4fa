sudo -i
openssl x509 -in /etc/kubernetes/pki/ca.crt -noout -enddate > /opt/answers/ca-expiry.txt
kubectl -n kube-system get configmap kubeadm-config -o jsonpath='{.data.ClusterConfiguration}' | yq '.apiServer.certSANs += ["{{NAME}}"]' > /root/kubeadm.yaml
kubeadm init phase upload-config kubeadm --config /root/kubeadm.yaml
mkdir /root/old-pki; mv /etc/kubernetes/pki/apiserver.{crt,key} /root/old-pki/
kubeadm init phase certs apiserver --config /root/kubeadm.yaml
crictl stop $(crictl ps -q --name kube-apiserver)
