kubectl -n {{NS}} apply -f - <<'EOF'
apiVersion: v1
kind: Pod
metadata:
  name: docs
spec:
  containers:
    - name: docs
      image: nginx:1.27
      livenessProbe:
        httpGet:
          path: /index.html
          port: 80
        periodSeconds: {{PERIOD}}
EOF
