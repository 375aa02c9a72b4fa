version() { kubectl get node "$1" -o jsonpath='{.status.nodeInfo.kubeletVersion}'; }
target=$(version control-plane)
moved() { ! k get pods -o name | grep -xFf /var/tmp/.sessions; }
moved
check 'The pods of sessions were moved' 'sessions 파드가 옮겨졌습니다' 1
moved && rolled_out sessions 2
check 'The moved pods are ready' '옮겨진 파드가 준비되었습니다' 1
[ "$(ssh worker-1 'kubeadm version -o short; kubectl version --client' | grep -c "$target$")" = 2 ]
check "kubeadm and kubectl have the control plane's version" 'kubeadm과 kubectl이 컨트롤 플레인과 같은 버전입니다' 2
[ "$(version worker-1)" = "$target" ]
check "The kubelet runs the control plane's version" 'kubelet이 컨트롤 플레인과 같은 버전으로 실행됩니다' 2
# The node's old configuration allows 60 pods.
[ "$(kubectl get node worker-1 -o jsonpath='{.status.capacity.pods}')" = 110 ]
check "The kubelet runs with the cluster's configuration" 'kubelet이 클러스터의 설정으로 실행됩니다' 1
[ "$(version worker-1)" = "$target" ] && node_ready worker-1 && [ -z "$(field node/worker-1 .spec.unschedulable)" ]
check 'The upgraded node is back in service' '업그레이드한 노드가 다시 파드를 받습니다' 1
[ "$(version worker-1)" = "$target" ] && [ "$(ssh worker-1 apt-mark showhold | grep -cxE 'kubeadm|kubelet|kubectl')" = 3 ]
check 'The upgraded packages are held' '업그레이드한 패키지가 고정되었습니다' 1
unchanged deployment/billing
check 'The Deployment billing is unchanged' 'billing 디플로이먼트가 그대로입니다' 0
responds billing
check 'billing responds' 'billing이 응답합니다' 0
