set -e
kubectl create namespace "$NS"

kubectl create priorityclass bronze --value=100
kubectl create priorityclass silver --value="$LOW"
kubectl create priorityclass gold --value=$((LOW + 500))
cores=$(kubectl get node worker-1 -o jsonpath='{.status.allocatable.cpu}')
container() { echo "containers: [{name: app, image: nginx, resources: {requests: {cpu: $((cores * $1))m}}}]"; }
add_deployment ledger 1 "priorityClassName: gold, $(container 250)"
add_deployment batch 2 "priorityClassName: silver, $(container 250)"
await_deployments
add_deployment checkout 1 "$(container 300)"
