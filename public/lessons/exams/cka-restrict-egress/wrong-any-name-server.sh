kubectl get services -A -o wide
kubectl -n {{NS}} apply -f - <<'EOF'
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: importer}
spec:
  podSelector: {matchLabels: {app: importer}}
  policyTypes: [Egress]
  egress:
    - to:
        - podSelector: {matchLabels: {app: queue}}
        - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: "{{DATA}}"}}
          podSelector: {matchLabels: {app: archive}}
      ports: [{port: 5678}]
    - ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}]
EOF
sleep 5
