set -e
kubectl create namespace "$NS"
add_deployment meter 2 'containers: [{name: app, image: "example/shop:1", ports: [{name: http, containerPort: 8080}]}, {name: exporter, image: hashicorp/http-echo, args: [-text=readings_total], ports: [{name: stats, containerPort: 5678}]}]'
k expose deployment meter --port=80 --target-port=web
await_deployments meter
