kubectl -n {{NS}} apply -f - <<'EOF'
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: backend}
spec:
  podSelector: {matchLabels: {run: backend}}
  ingress:
  - from:
    - podSelector: {matchLabels: {run: frontend}}
    ports: [{port: 80}]
EOF
