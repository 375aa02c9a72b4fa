set -e
ssh worker-1 "sed -i 's/10.96.0.10\$/$SERVER/' /var/lib/kubelet/config.yaml; systemctl restart kubelet"
k apply -f - <<'EOF'
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: portal}
spec:
  podSelector: {matchLabels: {app: portal}}
  policyTypes: [Egress]
  egress:
    - to: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}}]
      ports: [{port: 53}]
    - to: [{podSelector: {matchLabels: {app: billing}}}]
EOF
add_app portal 1 'nodeSelector: {kubernetes.io/hostname: worker-1}'
await_deployments
sleep 5
