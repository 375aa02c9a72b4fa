set -e
kubectl create namespace "$NS"
add_app ledger 1
await_deployments
