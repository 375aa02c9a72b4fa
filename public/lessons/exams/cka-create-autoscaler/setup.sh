set -e
kubectl create namespace "$NS"
add_deployment search 2 'containers: [{name: app, image: "example/shop:1", resources: {requests: {cpu: 100m}}}]'
await_deployments
