exit
ssh worker-1 "sudo sh -c 'rm /etc/kubernetes/kubelet.conf /etc/kubernetes/pki/ca.crt; sysctl -w net.ipv4.ip_forward=1; echo KUBELET_EXTRA_ARGS=--node-labels=pool={{POOL}} > /etc/default/kubelet'"
ssh worker-1 "sudo $(ssh control-plane kubeadm token create --ttl 10m --print-join-command)"
ssh control-plane
kubectl -n kube-system delete secrets --field-selector type=bootstrap.kubernetes.io/token
