set -e
kubectl create namespace "$NS"
add_app catalog 2
add_app billing 1
k set selector service catalog "app=$TYPO"
await_deployments
