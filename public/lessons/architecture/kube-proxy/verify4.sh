[ "$(kubectl get daemonset kube-proxy -n kube-system -o jsonpath='{.status.desiredNumberScheduled}')" = 0 ]
check 'No node matches the DaemonSet' '데몬셋에 맞는 노드가 없게 하기'
[ -z "$(kubectl get pods -n kube-system -l k8s-app=kube-proxy -o name)" ]
eventually 'Every kube-proxy pod is gone' 'kube-proxy 파드 모두 제거'
fact requests "$SUCCEEDED" "$FAILED"
if NS=kube-system holds daemonset/kube-proxy '.spec.template.spec.nodeSelector | .proxy != "on" or .stopped != null'; then fact selector differs; fi
