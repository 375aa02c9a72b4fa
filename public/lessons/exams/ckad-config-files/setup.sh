set -e
shop='containers: [{name: app, image: "example/shop:1", ports: [{containerPort: 8080}]}]'

kubectl create namespace "$NS"
mkdir -p /opt/portal
printf 'REGION=%s\nTHEME=dark\n' "$REGION" > /opt/portal/portal.env
echo "Enrollment is open at $NS" > /opt/portal/notice-v2.txt
add_deployment portal 1 'containers: [{name: nginx, image: "nginx:1.29", env: [{name: REGION, value: test}]}]'
add_deployment billing 1 "$shop"
await_deployments
