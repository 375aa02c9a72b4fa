set -e
shop='containers: [{name: app, image: "example/shop:1", ports: [{containerPort: 8080}]}]'

kubectl create namespace "$NS"
add_deployment billing 1 'containers: [{name: app, image: "example/shop:1", resources: {requests: {cpu: 150m, memory: 100Mi}}}]'
await_deployments billing
k create quota compute --hard="requests.cpu=600m,requests.memory=$((MEMORY * 3 + 100))Mi"
sleep 2
add_deployment render 3 "initContainers: [{name: warm-up, image: 'busybox:1.36', command: [echo, ready]}], $shop"
