kubectl taint node {{NODE}} team={{TEAM}}:NoSchedule
kubectl apply -f - <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata: {name: jobs}
spec:
  replicas: 3
  selector: {matchLabels: {app: jobs}}
  template:
    metadata: {labels: {app: jobs}}
    spec:
      nodeSelector:
        kubernetes.io/hostname: {{NODE}}
      tolerations:
      - {key: team, value: {{TEAM}}, effect: NoSchedule}
      containers: [{name: nginx, image: nginx}]
EOF
