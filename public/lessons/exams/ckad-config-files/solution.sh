kubectl -n {{NS}} create configmap portal-env --from-env-file=/opt/portal/portal.env
kubectl -n {{NS}} create configmap portal-notice --from-file=notice.txt=/opt/portal/notice-v2.txt --dry-run=client -o yaml > notice.yaml
echo 'immutable: true' >> notice.yaml
kubectl apply -f notice.yaml
kubectl -n {{NS}} apply -f - <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata:
  name: portal
spec:
  replicas: 1
  selector:
    matchLabels:
      app: portal
  template:
    metadata:
      labels:
        app: portal
    spec:
      containers:
        - name: nginx
          image: nginx:1.29
          envFrom:
            - configMapRef:
                name: portal-env
          volumeMounts:
            - name: notice
              mountPath: /usr/share/nginx/html/notice.txt
              subPath: notice.txt
      volumes:
        - name: notice
          configMap:
            name: portal-notice
EOF
