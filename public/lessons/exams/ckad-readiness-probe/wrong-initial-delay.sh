kubectl -n {{NS}} apply -f - <<'EOF'
apiVersion: v1
kind: Pod
metadata:
  name: docs
spec:
  containers:
    - name: docs
      image: nginx:1.27
      readinessProbe:
        httpGet:
          path: /index.html
          port: 80
        initialDelaySeconds: {{PERIOD}}
EOF
