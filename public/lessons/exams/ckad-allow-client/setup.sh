set -e
kubectl create namespace "$NS"
add_app api 1
add_app "$CLIENT" 1
await_deployments
