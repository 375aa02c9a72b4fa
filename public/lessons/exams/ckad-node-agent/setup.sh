set -e
shop='containers: [{name: app, image: "example/shop:1", ports: [{containerPort: 8080}]}]'

kubectl create namespace "$NS"
kubectl taint node worker-2 "pool=$POOL:NoSchedule"
add_deployment collector 2 'containers: [{name: agent, image: "busybox:1.36", command: [sleep, infinity]}]'
add_deployment billing 1 "$shop"
await_deployments
