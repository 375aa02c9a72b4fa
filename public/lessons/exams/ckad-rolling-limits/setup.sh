set -e
shop='containers: [{name: app, image: "example/shop:1", ports: [{containerPort: 8080}]}]'

kubectl create namespace "$NS"
add_deployment tickets 3 "$shop"
add_deployment billing 1 "$shop"
k patch deployment tickets -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}'
await_deployments
k create quota pods --hard=pods=5
