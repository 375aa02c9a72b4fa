kubectl -n {{NS}} apply -f - <<'EOF'
apiVersion: v1
kind: Pod
metadata:
  name: docs
spec:
  containers:
    - name: docs
      image: nginx:1.27
      ports: [{name: http, containerPort: 80}]
      readinessProbe:
        httpGet:
          path: /index.html
          port: http
        periodSeconds: {{PERIOD}}
EOF
