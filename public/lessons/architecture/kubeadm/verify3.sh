ssh control-plane test -e /etc/kubernetes/manifests/etcd.yaml
check 'kubeadm has set up the control plane' 'kubeadm으로 컨트롤 플레인 구성'
[ -s ~/.kube/config ] && kubectl get node control-plane --request-timeout=1s
check 'kubectl works on the laptop' '노트북에서 kubectl이 동작하게 하기'
