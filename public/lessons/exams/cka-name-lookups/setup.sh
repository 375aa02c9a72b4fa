set -e
mkdir -p /opt/answers
kubectl create namespace "$NS"
add_app billing 1 'nodeName: control-plane'
k run client --image=nicolaka/netshoot -- sleep infinity
k wait pods --all --for=condition=Ready --timeout=2m
await_deployments
