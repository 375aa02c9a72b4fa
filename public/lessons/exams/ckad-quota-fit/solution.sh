kubectl -n {{NS}} describe quota compute
kubectl -n {{NS}} apply -f - <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata:
  name: render
spec:
  replicas: 3
  selector:
    matchLabels:
      app: render
  template:
    metadata:
      labels:
        app: render
    spec:
      initContainers:
        - name: warm-up
          image: busybox:1.36
          command: [echo, ready]
          resources:
            requests:
              cpu: 150m
              memory: {{MEMORY}}Mi
            limits:
              cpu: 150m
              memory: {{MEMORY}}Mi
      containers:
        - name: app
          image: example/shop:1
          ports:
            - containerPort: 8080
          resources:
            requests:
              cpu: 150m
              memory: {{MEMORY}}Mi
            limits:
              cpu: 150m
              memory: {{MEMORY}}Mi
EOF
