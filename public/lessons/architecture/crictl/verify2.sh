# The observation decides this goal.
true
check 'Ask for the log' '로그 요청'
grep -q -- --etcd-servers= /etc/kubernetes/manifests/kube-apiserver.yaml
check 'The flag is corrected' '플래그 수정'
kubectl get --raw /readyz --request-timeout=1s
eventually 'kubectl works again' 'kubectl 다시 동작'
fact repaired
