kubectl -n {{NS}} apply -f - <<'EOF'
apiVersion: v1
kind: Pod
metadata:
  name: cache
spec:
  nodeSelector:
    disk: {{DISK}}
  containers:
    - name: cache
      image: nginx:1.27
EOF
