kubectl apply -f - <<'EOF'
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: client}
spec:
  podSelector: {matchLabels: {run: client}}
  policyTypes: [Egress]
  egress:
  - to:
    - podSelector:
        matchLabels:
          {{#FAULT=dns}}run{{/FAULT}}{{#FAULT=label}}app{{/FAULT}}: {{APP}}
  - ports: [{port: 53{{#FAULT=label}}, protocol: UDP{{/FAULT}} }]
EOF
sleep 2
