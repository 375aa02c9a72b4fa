set -e
shop='containers: [{name: app, image: "example/shop:1", ports: [{containerPort: 8080}]}]'

kubectl create namespace "$NS"
add_deployment billing 1 "$shop"
await_deployments billing
kubectl label namespace "$NS" pod-security.kubernetes.io/enforce=restricted
add_deployment notes 1 'containers: [{name: web, image: "nginxinc/nginx-unprivileged:1.29"}]'
k create service clusterip notes --tcp=80:8080
