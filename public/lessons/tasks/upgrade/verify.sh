kubectl version | grep -q 'Server Version: v{{KUBERNETES_VERSION}}.4'
check 'The API server is at {{KUBERNETES_VERSION}}.4' 'API 서버가 {{KUBERNETES_VERSION}}.4입니다' 2
[ "$(kubectl get node control-plane -o jsonpath='{.status.nodeInfo.kubeletVersion}')" = v{{KUBERNETES_VERSION}}.4 ]
check 'The kubelet is at {{KUBERNETES_VERSION}}.4' 'kubelet이 {{KUBERNETES_VERSION}}.4입니다'
[ -z "$(kubectl get node control-plane -o jsonpath='{.spec.unschedulable}')" ]
check 'The node is schedulable' '노드가 스케줄링 가능한 상태입니다' 0
kubectl get node worker-1 -o jsonpath='{.status.nodeInfo.kubeletVersion}' | grep -vx v{{KUBERNETES_VERSION}}.4
check 'The worker is not upgraded' '워커는 업그레이드되지 않았습니다' 0
