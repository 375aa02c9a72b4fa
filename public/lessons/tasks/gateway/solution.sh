kubectl apply -f - <<'EOF'
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: app}
spec:
  parentRefs: [{name: public}]
  hostnames: [{{HOST}}]
  rules:
  - matches:
    - headers: [{name: version, value: next}]
    backendRefs: [{name: canary, port: 5678}]
  - backendRefs: [{name: stable, port: 5678}]
EOF
