set -e
kubectl create namespace "$NS"
add_deployment notifier 1 'containers: [{name: app, image: "busybox:1.36", command: [sleep, infinity]}]'
add_app billing 1
await_deployments
