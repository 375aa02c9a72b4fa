set -e
kubectl create namespace "$NS"

memory=$(kubectl get node worker-1 -o jsonpath='{.status.allocatable.memory}')
share() { echo "resources: {requests: {cpu: 100m, memory: $((${memory%Ki} / 1024 * $1 / 100))Mi}}"; }
add_deployment database 1 "containers: [{name: redis, image: redis, $(share 40)}]"
await_deployments
add_deployment "$APP" 3 "initContainers: [{name: prepare, image: busybox, command: [echo, prepared], $(share 48)}], containers: [{name: main, image: nginx, $(share 12)}]"
k wait deployment "$APP" --for=jsonpath='{.status.readyReplicas}'=1 --timeout=2m
