set -e
k apply -f - <<EOF
apiVersion: apps/v1
kind: Deployment
metadata: {name: stock}
spec:
  replicas: 2
  selector: {matchLabels: {app: stock}}
  template:
    metadata: {labels: {app: stock}}
    spec:
      containers:
        - name: app
          image: example/shop:1
          ports: [{name: http, containerPort: 8080}]
          readinessProbe: {httpGet: {path: /ready, port: 8080}, periodSeconds: 5}
---
apiVersion: v1
kind: Service
metadata: {name: stock}
spec: {type: NodePort, externalTrafficPolicy: Local, selector: {app: stock}, ports: [{port: 80, targetPort: web, nodePort: $PORT}]}
EOF
sleep 10
