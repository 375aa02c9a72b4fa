set -e
shop='containers: [{name: app, image: "example/shop:1", ports: [{containerPort: 8080}]}]'

kubectl create namespace "$NS"
add_deployment quiz 2 "$shop"
add_deployment grader 1 'containers: [{name: app, image: "example/shop:1", resources: {requests: {memory: 600Mi}, limits: {memory: 1Gi}}}]'
add_deployment billing 1 'containers: [{name: app, image: "example/shop:1", resources: {limits: {memory: 200Mi}}}]'
await_deployments
