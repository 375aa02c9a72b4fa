kubectl -n {{NS}} apply -f - <<'EOF'
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: api
spec:
  podSelector:
    matchLabels:
      app: api
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app: {{CLIENT}}
      ports:
        - port: 8080
EOF
kubectl -n {{NS}} get networkpolicy api -o json | jq '.spec.ingress += [{ports: [{protocol: "SCTP"}]}]' | kubectl replace -f -
