pods=$(kubectl get pods -l app=shop -o jsonpath='{range .items[*]}{.spec.nodeName} {.status.phase}{"\n"}{end}')
grep -q control-plane <<<"$pods"
mistake 'Without the taint, the shop runs next to etcd. That is fine in a lab, but it belongs on worker-1.' '테인트를 없애서 shop이 etcd 옆에서 실행됩니다. 실습용이라면 괜찮지만, 목표는 worker-1입니다.'
ssh worker-1 test -e /etc/kubernetes/manifests/etcd.yaml
mistake 'kubeadm init made worker-1 a second, separate cluster. A worker needs kubeadm join.' 'kubeadm init으로 worker-1이 별개의 클러스터가 되었습니다. 워커에는 kubeadm join을 써야 합니다.'
kubectl get node worker-1
check 'worker-1 has joined' 'worker-1을 클러스터에 추가'
grep -qx 'worker-1 Running' <<<"$pods"
eventually 'The shop runs on it' 'shop이 worker-1에서 실행'
