set -e
mkdir -p /opt/answers
kubectl create namespace "$NS"

add_echo billing
add_deployment orders 3 'containers: [{name: app, image: "example/shop:1", readinessProbe: {httpGet: {path: /healthz, port: 8080}, periodSeconds: 2}}]'
sleep 1
k set env deployment orders REGION="$REGION"
k rollout status deployment orders --timeout=2m
k set image deployment orders app=example/shop:3
sleep 2
k set env deployment orders DEBUG=true
sleep 2
k rollout pause deployment orders
k rollout status deployment billing --timeout=2m
