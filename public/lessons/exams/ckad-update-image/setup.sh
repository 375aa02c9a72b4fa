set -e
kubectl create namespace "$NS"
add_app store 1
add_app billing 1
await_deployments
