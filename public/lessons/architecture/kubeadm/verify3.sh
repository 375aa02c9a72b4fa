manifest=$(ssh control-plane cat /etc/kubernetes/manifests/kube-controller-manager.yaml)
[[ -n $manifest && $manifest != *--cluster-cidr=10.244.0.0/16* ]]
mistake 'The pod network of the next step needs `--pod-network-cidr=10.244.0.0/16`, and this cluster was set up without it.' '다음 단계의 파드 네트워크에는 `--pod-network-cidr=10.244.0.0/16` 설정이 필요한데, 이 설정 없이 클러스터를 구성했습니다.'
ssh control-plane test -e /etc/kubernetes/manifests/etcd.yaml
check 'kubeadm has set up the control plane' 'kubeadm으로 컨트롤 플레인 구성'
[ -s ~/.kube/config ] && node=$(kubectl get node control-plane --no-headers --request-timeout=1s)
check 'kubectl works on the laptop' '노트북에서 kubectl이 동작하게 하기'
fact node $node
