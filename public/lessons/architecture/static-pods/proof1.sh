[ "$(kubectl get pod kube-apiserver-control-plane -n kube-system -o jsonpath='{.metadata.annotations.kubernetes\.io/config\.source}')" = file ]
check 'The pod comes from a file'
[ "$(ssh control-plane ls /etc/kubernetes/manifests | xargs)" = 'etcd.yaml kube-apiserver.yaml kube-controller-manager.yaml kube-scheduler.yaml' ]
check 'The directory has the four components'
