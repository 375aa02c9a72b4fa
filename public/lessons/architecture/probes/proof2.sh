kubectl exec "$(kubectl get pods --no-headers | awk '$2 == "0/1" { print $1 }')" -- curl -s -X POST localhost:8080/repair
sleep 4
[ "$(kubectl get deployment shop -o jsonpath='{.status.readyReplicas}')" = 3 ]
check 'The pod rejoins when the probe passes'
