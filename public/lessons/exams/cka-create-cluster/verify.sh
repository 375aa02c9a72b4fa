export KUBECONFIG=/etc/kubernetes/admin.conf

kubectl -n kube-system get pods -l component=kube-controller-manager -o yaml | grep -F -- --cluster-cidr=10.244.0.0/16
check 'The pod subnet is 10.244.0.0/16' '파드 서브넷이 10.244.0.0/16입니다' 2
kubectl -n kube-system get pods -l component=kube-apiserver -o yaml | grep -F -- "--service-cluster-ip-range=$SERVICES"
check "The Service subnet is $SERVICES" "서비스 서브넷이 ${SERVICES}입니다" 2
su candidate -c 'kubectl --kubeconfig /home/candidate/.kube/config auth can-i "*" "*"'
check 'candidate has a working administrator kubeconfig' 'candidate에게 동작하는 관리자 kubeconfig가 있습니다' 1
NS=kube-flannel holds daemonset/kube-flannel-ds '.status.numberReady > 0'
check 'flannel runs' 'flannel이 실행됩니다' 1
node_ready control-plane
check 'control-plane is Ready' 'control-plane이 Ready 상태입니다' 1
node_ready worker-1
check 'worker-1 is Ready' 'worker-1이 Ready 상태입니다' 2
cmp /etc/containerd/config.toml /var/tmp/.containerd.toml
check 'The configuration of containerd is unchanged' 'containerd 설정이 그대로입니다' 0
