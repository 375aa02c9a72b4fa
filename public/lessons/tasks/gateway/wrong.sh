kubectl apply -f - <<'EOF'
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: app}
spec:
  parentRefs: [{name: public}]
  hostnames: [{{HOST}}]
  rules:
  - backendRefs: [{name: stable, port: 5678, weight: 90}, {name: canary, port: 5678, weight: 10}]
EOF
