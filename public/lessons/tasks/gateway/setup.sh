set -e
kubectl apply --server-side -f https://github.com/kubernetes-sigs/gateway-api/releases/download/v1.4.1/standard-install.yaml
helm install ngf oci://ghcr.io/nginx/charts/nginx-gateway-fabric -n nginx-gateway --create-namespace --wait
for app in stable canary; do
  kubectl run "$app" --image=hashicorp/http-echo --port=5678 --expose -- -text="$app"
done
kubectl run client --image=busybox -- sleep infinity
kubectl apply -f - <<'EOF'
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {name: public}
spec:
  gatewayClassName: nginx
  listeners: [{name: http, port: 80, protocol: HTTP}]
EOF
kubectl wait gateway/public --for=condition=Programmed --timeout=3m
