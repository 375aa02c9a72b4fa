set -e
mkdir -p /opt/answers
kubectl create namespace "$NS"
add_deployment store 2 'containers: [{name: app, image: "example/shop:1", ports: [{containerPort: 8080}]}]'
await_deployments
