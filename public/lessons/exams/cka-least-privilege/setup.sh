set -e
mkdir -p /opt/answers
kubectl create namespace "$NS"
add_app billing 1 'nodeName: control-plane'
k create serviceaccount support
k create serviceaccount backup
k create configmap runbook --from-literal=contact=on-call
k create configmap pricing --from-literal=margin=12
kubectl create clusterrolebinding "$BINDING" --clusterrole=cluster-admin --serviceaccount="$NS:backup" --serviceaccount="$NS:support"
kubectl create clusterrolebinding support --clusterrole=view --group=support
await_deployments
