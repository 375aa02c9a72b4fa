internal=$(kubectl get nodes -o json | jq -c '[.items[] | .spec.podCIDR, (.status.addresses[] | select(.type == "InternalIP").address + "/32")]')
kubectl -n {{NS}} apply -f - <<EOF
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: dns}
spec:
  podSelector: {matchExpressions: [{key: app, operator: In, values: [webhooks]}]}
  policyTypes: [Egress]
  egress:
    - to: [{namespaceSelector: {}, podSelector: {matchLabels: {k8s-app: kube-dns}}}]
      ports: [{port: dns, protocol: UDP}, {port: dns-tcp}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: internet}
spec:
  podSelector: {matchLabels: {app: webhooks}}
  policyTypes: [Egress]
  egress:
    - to: [{ipBlock: {cidr: 0.0.0.0/0, except: $internal}}]
      ports: [{port: 443}]
EOF
