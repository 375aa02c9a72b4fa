apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
spec:
  replicas: 2
  selector:
    matchLabels:
      app: shop
  template:
    metadata:
      labels:
        app: shop
    spec:
      containers:
        - name: shop
          image: example/shop:1
          resources:
            requests:
              cpu: 50m
            limits:
              cpu: 50m
          readinessProbe:
            tcpSocket:
              port: 8080
            initialDelaySeconds: 4
            periodSeconds: 1
