set -e
kubectl apply --server-side -f https://github.com/kubernetes-sigs/gateway-api/releases/download/v1.4.1/standard-install.yaml
for version in 2 3; do
  kubectl create deployment shop-v$version --image=example/shop:$version --replicas=$((version - 1))
  kubectl expose deployment shop-v$version --port=80 --target-port=8080
done
fabric=https://raw.githubusercontent.com/nginx/nginx-gateway-fabric/v2.3.0/deploy
kubectl apply --server-side -f $fabric/crds.yaml
kubectl apply -f $fabric/default/deploy.yaml
kubectl apply -f - <<'EOF'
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
  hostnames: [shop.example]
  rules: [{backendRefs: [{name: shop, port: 80}]}]
EOF
kubectl wait gateway/public --for=condition=Programmed --timeout=3m
kubectl wait service/public-nginx --for=jsonpath='{.status.loadBalancer.ingress}' --timeout=3m
address=$(kubectl get service public-nginx -o jsonpath='{.status.loadBalancer.ingress[0].ip}')
sudo sed -i "s/.* shop.example/$address shop.example/" /etc/hosts
curl -fsS -m 2 --retry 30 --retry-delay 1 --retry-all-errors shop.example
