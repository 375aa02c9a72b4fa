set -e
kubectl create namespace "$NS"

kubectl create namespace monitoring
add_deployment ledger 1 "containers: [{name: app, image: 'example/ledger:2', ports: [{containerPort: 8080}, {containerPort: $PORT}]}]"
k create service clusterip ledger --tcp=8080 --tcp="$PORT"
add_echo portal
add_client api role=api
add_client batch role=scraper
add_client scraper role=scraper monitoring
add_client dashboard role=api monitoring
k apply -f - <<'EOF'
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: default-deny}
spec: {podSelector: {}, policyTypes: [Ingress]}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: open}
spec: {podSelector: {}, ingress: [{}]}
EOF
await_deployments
k wait pods --all --for=condition=Ready --timeout=2m
kubectl -n monitoring wait pods --all --for=condition=Ready --timeout=2m
sleep 5
