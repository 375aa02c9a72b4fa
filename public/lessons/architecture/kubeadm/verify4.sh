kubectl get daemonset kube-flannel-ds -n kube-flannel
check 'Flannel is installed' 'Flannel 설치'
[ "$(kubectl get node control-plane -o jsonpath='{.status.conditions[?(@.type=="Ready")].status}')" = True ]
eventually 'The node is Ready' '노드가 Ready 상태에 도달'
kubectl get pods -l app=shop -o name | grep -q .
check 'The shop is deployed' '쇼핑몰 배포'
fact shop "$(kubectl get pods -l app=shop -o jsonpath='{.items[*].metadata.name} on {..nodeName}')"
fact coredns "$(kubectl get pods -n kube-system -l k8s-app=kube-dns -o jsonpath='{..phase}')"
