set -e
kubectl create namespace "$NS"
add_app billing 1
await_deployments
kubectl drain control-plane-3 --ignore-daemonsets --delete-emptydir-data
ssh control-plane-3 kubeadm reset -f
sleep 20
until kubectl delete node control-plane-3 --ignore-not-found; do sleep 2; done
