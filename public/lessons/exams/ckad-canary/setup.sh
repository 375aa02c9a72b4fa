set -e
shop='containers: [{name: app, image: "example/shop:1", ports: [{containerPort: 8080}]}]'

kubectl create namespace "$NS"
add_deployment search 5 "$shop" 'app: search, track: stable'
add_deployment billing 1 "$shop" 'app: billing, track: stable'
k expose deployment search --port=80 --target-port=8080
await_deployments
k create quota pods --hard=pods=6
