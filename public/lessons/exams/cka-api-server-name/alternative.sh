sudo -i
openssl x509 -in /etc/kubernetes/pki/ca.crt -noout -enddate > /opt/answers/ca-expiry.txt
kubectl -n kube-system get configmap kubeadm-config -o jsonpath='{.data.ClusterConfiguration}' | yq '.apiServer.certSANs += ["{{NAME}}"]' > /root/kubeadm.yaml
kubectl -n kube-system create configmap kubeadm-config --from-file=ClusterConfiguration=/root/kubeadm.yaml --dry-run=client -o yaml | kubectl replace -f -
rm /etc/kubernetes/pki/apiserver.{crt,key}; kubeadm init phase certs apiserver --apiserver-cert-extra-sans={{NAME}}
mv /etc/kubernetes/manifests/kube-apiserver.yaml /root/; sleep 25; mv /root/kube-apiserver.yaml /etc/kubernetes/manifests/
