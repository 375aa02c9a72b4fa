kubectl -n {{NS}} describe networkpolicies
kubectl -n {{NS}} apply -f - <<'EOF'
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: ledger}
spec:
  podSelector: {matchLabels: {app: ledger}}
  ingress:
    - from: [{podSelector: {matchLabels: {role: api}}}]
      ports: [{port: 8080, endPort: 8090}]
    - from:
        - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: monitoring}}
          podSelector: {matchLabels: {role: scraper}}
      ports:
        - port: {{PORT}}
EOF
kubectl -n {{NS}} apply -f - <<'EOF'
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: open
spec:
  podSelector:
    matchLabels:
      app: portal
  ingress:
    - {}
EOF
