kubectl -n {{NS}} apply -f - <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata:
  name: pricing
spec:
  replicas: 1
  selector:
    matchLabels:
      app: pricing
  template:
    metadata:
      labels:
        app: pricing
    spec:
      containers:
        - name: app
          image: example/shop:1
          env:
            - name: PORT
              value: "{{PORT}}"
            - name: START_DELAY_SECONDS
              value: "25"
          livenessProbe:
            httpGet:
              path: /healthz
              port: {{PORT}}
            periodSeconds: 3
            failureThreshold: 2
          startupProbe:
            httpGet:
              path: /healthz
              port: {{PORT}}
            periodSeconds: 5
            failureThreshold: 20
          readinessProbe:
            httpGet:
              path: /healthz
              port: {{PORT}}
            periodSeconds: 4
            failureThreshold: 2
EOF
