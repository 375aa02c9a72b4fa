kubectl get pod plain
check 'You send the pod' '파드 요청'
fact limit "$(kubectl get pod plain -o jsonpath='{.spec.containers[0].resources.limits.memory} {.metadata.annotations.kubernetes\.io/limit-ranger}')"
