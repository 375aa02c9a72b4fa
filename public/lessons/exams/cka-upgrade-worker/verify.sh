k() { kubectl -n "$NS" "$@"; }
node_ready() { [ "$(kubectl get node "$1" -o jsonpath='{.status.conditions[?(@.type=="Ready")].status}')" = True ]; }
unchanged() { [ "$(k get deployment "$1" -o jsonpath='{.metadata.generation}')" = 1 ]; }
available() { [ "$(k get deployment "$1" -o jsonpath='{.status.availableReplicas} {.status.updatedReplicas} {.status.replicas}')" = "$2 $2 $2" ]; }
responds() { curl -fsm 2 "$(k get service "$1" -o jsonpath='{.spec.clusterIP}')"; }

version() { kubectl get node "$1" -o jsonpath='{.status.nodeInfo.kubeletVersion}'; }
target=$(version control-plane)
available sessions 2 && ! k get pods -o name | grep -xFf /var/tmp/.sessions
check 'The pods of sessions were moved and are ready' 'sessions 파드가 옮겨졌고 준비되었습니다' 2
[ "$(ssh worker-1 'kubeadm version -o short; kubectl version --client' | grep -c "$target$")" = 2 ]
check "kubeadm and kubectl have the control plane's version" 'kubeadm과 kubectl이 컨트롤 플레인과 같은 버전입니다' 2
[ "$(version worker-1)" = "$target" ]
check "The kubelet runs the control plane's version" 'kubelet이 컨트롤 플레인과 같은 버전으로 실행됩니다' 2
# The node's old configuration allows 60 pods.
[ "$(kubectl get node worker-1 -o jsonpath='{.status.capacity.pods}')" = 110 ]
check "The kubelet runs with the cluster's configuration" 'kubelet이 클러스터의 설정으로 실행됩니다' 1
[ "$(version worker-1)" = "$target" ] && node_ready worker-1 && [ -z "$(kubectl get node worker-1 -o jsonpath='{.spec.unschedulable}')" ] && [ "$(ssh worker-1 apt-mark showhold | grep -cxE 'kubeadm|kubelet|kubectl')" = 3 ]
check 'The upgraded node is Ready and schedulable, with its packages held' '업그레이드한 노드가 Ready이고 스케줄링 가능하며 패키지가 고정되었습니다' 1
unchanged billing && responds billing
check 'billing is unchanged and responds' 'billing이 변경되지 않았고 응답합니다' 0
