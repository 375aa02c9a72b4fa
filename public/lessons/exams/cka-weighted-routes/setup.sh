set -e
kubectl create namespace "$NS"

kubectl create namespace edge
kubectl label namespace edge edge-access=granted
for app in current next pages; do add_echo "$app"; done
add_echo help edge
kubectl apply --server-side -f https://github.com/kubernetes-sigs/gateway-api/releases/download/v1.4.1/standard-install.yaml
helm install ngf oci://ghcr.io/nginx/charts/nginx-gateway-fabric -n nginx-gateway --create-namespace --wait
kubectl -n edge apply -f - <<'EOF'
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {name: shared}
spec:
  gatewayClassName: nginx
  listeners:
    - name: http
      port: 80
      protocol: HTTP
      allowedRoutes: {namespaces: {from: Selector, selector: {matchLabels: {edge-access: granted}}}}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: help}
spec:
  parentRefs: [{name: shared}]
  hostnames: [help.example.com]
  rules: [{backendRefs: [{name: help, port: 80}]}]
EOF
kubectl -n edge wait gateway/shared --for=condition=Programmed --timeout=3m
kubectl -n edge wait deployments --all --for=condition=Available --timeout=3m
await_deployments
sleep 3
