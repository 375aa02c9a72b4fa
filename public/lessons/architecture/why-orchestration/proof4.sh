[ "$(kubectl get pods --no-headers | grep -c Pending)" = 4 ]; happened 0
[ "$(kubectl get deployment shop -o jsonpath='{.spec.replicas}')" != 10 ]; happened 1
[ "$(kubectl get nodes --no-headers | wc -l)" -gt 2 ]; happened 2
