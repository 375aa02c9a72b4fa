set -e
kubectl create namespace "$NS"

kubectl create namespace inventory
add_echo home
add_echo costs inventory
kubectl -n inventory create deployment stock --image=example/shop:1 --port=8080
kubectl -n inventory expose deployment stock
kubectl apply --server-side -f https://github.com/kubernetes-sigs/gateway-api/releases/download/v1.4.1/standard-install.yaml
helm install ngf oci://ghcr.io/nginx/charts/nginx-gateway-fabric -n nginx-gateway --create-namespace --wait
k apply -f - <<'EOF'
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {name: public}
spec:
  gatewayClassName: nginx
  listeners: [{name: http, port: 80, protocol: HTTP}]
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: shop}
spec:
  parentRefs: [{name: public}]
  rules: [{backendRefs: [{name: home, port: 80}]}]
EOF
k wait gateway/public --for=condition=Programmed --timeout=3m
await_deployments
sleep 3
