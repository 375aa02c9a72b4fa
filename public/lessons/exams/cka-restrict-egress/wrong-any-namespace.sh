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
        - namespaceSelector: {}
          podSelector: {matchLabels: {app: archive}}
      ports: [{port: 5678}]
    - to:
        - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}
          podSelector: {matchLabels: {k8s-app: kube-dns}}
      ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}]
EOF
sleep 5
