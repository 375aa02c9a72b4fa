set -e
shop='containers: [{name: app, image: "example/shop:1", ports: [{containerPort: 8080}]}]'

mkdir -p /opt/answers
kubectl create namespace "$NS"
k create secret generic signing --from-literal="current=key-$NS" --from-literal="retired=old-$NS-$CODE"
add_deployment mailer 1 'containers: [{name: app, image: "example/shop:1", env: [{name: SMTP_PASSWORD, value: letmein}]}]'
add_deployment billing 1 "$shop"
await_deployments
