kubectl get pods -l app=shop | grep Pending; happened 0
[ -n "$(kubectl get pods --field-selector status.phase=Failed -l app=shop -o name)" ]; happened 1
[[ $(nodes_of shop) = *control-plane* ]]; happened 2
