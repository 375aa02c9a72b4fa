set -e
kubectl create namespace "$NS"
add_app billing 1 'nodeName: control-plane'
await_deployments
ssh worker-1 systemctl disable --now kubelet
kubectl wait node/worker-1 --for=condition=Ready=Unknown --timeout=2m
