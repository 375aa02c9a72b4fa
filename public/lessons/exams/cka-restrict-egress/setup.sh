set -e
kubectl create namespace "$NS"

kubectl create namespace "$DATA"
add_echo queue
add_echo admin
add_echo archive "$DATA"
add_echo customers "$DATA"
k create deployment importer --image=nginx --port=80
k expose deployment importer
add_client console
await_deployments
k wait pod/console --for=condition=Ready --timeout=2m
kubectl -n "$DATA" wait deployments --all --for=condition=Available --timeout=2m
sleep 2
