kubectl -n {{NS}} apply -f - <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata: {name: checkout-green}
spec:
  replicas: {{COUNT}}
  selector: {matchLabels: {app: checkout, slot: green}}
  template:
    metadata: {labels: {app: checkout, slot: green}}
    spec:
      containers: [{name: app, image: "example/shop:2", envFrom: [{configMapRef: {name: checkout}}], readinessProbe: {httpGet: {path: /healthz, port: 9000}}}]
EOF
sleep 25
kubectl -n {{NS}} patch service checkout -p '{"spec":{"selector":{"app":"checkout","slot":"green"}}}'
kubectl -n {{NS}} expose deployment checkout-blue --name=checkout-previous --port=80 --target-port=9000
sleep 5
