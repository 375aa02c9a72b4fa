set -e
kubectl create namespace "$NS"
k create configmap checkout --from-literal=PORT=9000
add_deployment checkout-blue "$COUNT" 'containers: [{name: app, image: "example/shop:1", envFrom: [{configMapRef: {name: checkout}}], readinessProbe: {httpGet: {path: /healthz, port: 9000}, periodSeconds: 3}}]' 'app: checkout, slot: blue'
k create service clusterip checkout --tcp=80:9000
await_deployments
