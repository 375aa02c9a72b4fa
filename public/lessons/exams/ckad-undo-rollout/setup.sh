set -e
kubectl create namespace "$NS"
add_deployment cart 2 'containers: [{name: app, image: "nginx:1.27"}]'
add_app billing 1
await_deployments
add_deployment cart 2 'containers: [{name: app, image: "nginx:1.91", env: [{name: CHECKOUT, value: beta}]}]'
