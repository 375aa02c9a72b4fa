set -e
mkdir -p /opt/answers
kubectl create namespace "$NS"
add_app billing 1 'nodeName: control-plane'
await_deployments
k get service billing -o jsonpath='{.spec.clusterIP}' > /var/tmp/.billing-address
sleep 2
