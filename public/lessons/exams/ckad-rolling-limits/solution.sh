kubectl -n {{NS}} describe quota
kubectl -n {{NS}} apply -f - <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata:
  name: tickets
  annotations:
    kubernetes.io/change-cause: Release 2
spec:
  replicas: 3
  minReadySeconds: {{WAIT}}
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
  selector:
    matchLabels:
      app: tickets
  template:
    metadata:
      labels:
        app: tickets
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: app
          image: example/shop:2
          ports:
            - containerPort: 8080
          readinessProbe:
            httpGet:
              path: /healthz
              port: 8080
            periodSeconds: 2
EOF
