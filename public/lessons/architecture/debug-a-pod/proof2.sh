kubectl events --for pod/db | grep -qi password; happened 0
kubectl logs db | grep -q POSTGRES_PASSWORD; happened 1
[ -z "$(kubectl logs db)" ]; happened 2
