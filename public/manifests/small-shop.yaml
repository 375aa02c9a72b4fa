# A shop: three pods behind one Service.
# Change something, then press Apply.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
spec:
  replicas: 3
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
          ports:
            - containerPort: 8080
          resources:
            requests:
              cpu: 200m
              memory: 128Mi
          # Gets requests once Ready.
          readinessProbe:
            httpGet:
              path: /healthz
              port: 8080
            periodSeconds: 2
          # Keep serving until the
          # requests go elsewhere.
          lifecycle:
            preStop:
              sleep:
                seconds: 3
---
apiVersion: v1
kind: Service
metadata:
  name: shop
spec:
  type: NodePort
  selector:
    app: shop
  ports:
    - port: 80
      targetPort: 8080
