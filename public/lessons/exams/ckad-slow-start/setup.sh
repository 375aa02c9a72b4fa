set -e
shop='containers: [{name: app, image: "example/shop:1", ports: [{containerPort: 8080}]}]'

kubectl create namespace "$NS"
add_deployment pricing 1 "containers: [{name: app, image: 'example/shop:1', env: [{name: PORT, value: '$PORT'}, {name: START_DELAY_SECONDS, value: '25'}], livenessProbe: {httpGet: {path: /healthz, port: $PORT}, periodSeconds: 3, failureThreshold: 2}}]"
add_deployment billing 1 "$shop"
k create service clusterip pricing --tcp="80:$PORT"
await_deployments billing
