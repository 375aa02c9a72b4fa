kubectl -n {{NS}} get pod simulation -o yaml | yq '.spec.tolerations += [{"key": "team", "value": "{{TEAM}}", "effect": "NoExecute"}]' | kubectl replace -f -
kubectl -n {{NS}} apply -f - <<'EOF'
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: node-agent
spec:
  selector:
    matchLabels:
      app: node-agent
  template:
    metadata:
      labels:
        app: node-agent
    spec:
      tolerations:
        - key: team
          operator: Exists
        - key: node-role.kubernetes.io/control-plane
          operator: Exists
      containers:
        - name: agent
          image: nginx
EOF
kubectl taint node worker-2 team={{TEAM}}:NoExecute
kubectl -n {{NS}} patch deployment web -p '{"spec":{"template":{"spec":{"topologySpreadConstraints":null,"tolerations":[{"operator":"Exists"}],"affinity":{"nodeAffinity":{"preferredDuringSchedulingIgnoredDuringExecution":[{"weight":100,"preference":{"matchExpressions":[{"key":"kubernetes.io/hostname","operator":"In","values":["worker-1"]}]}}]}}}}}}'
