# Needs gateway-1.yaml. One request in five goes
# to the canary, and all with its header do:
#   curl -H 'Host: shop.example' worker-1:30081
#   curl -H 'Host: shop.example' -H 'X-Canary: yes' worker-1:30081
apiVersion: gateway.networking.k8s.io/v1
kind: GatewayClass
metadata:
  name: nginx
spec:
  controllerName: gateway.nginx.org/nginx-gateway-controller
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata:
  name: shop
spec:
  gatewayClassName: nginx
  listeners:
    - name: http
      port: 80
      protocol: HTTP
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: shop
spec:
  parentRefs:
    - name: shop
  hostnames:
    - shop.example
  rules:
    - matches:
        - headers:
            - name: X-Canary
              value: "yes"
      backendRefs:
        - name: canary
          port: 8080
    - backendRefs:
        - name: stable
          port: 8080
          weight: 80
        - name: canary
          port: 8080
          weight: 20
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: stable
spec:
  replicas: 2
  selector:
    matchLabels:
      app: stable
  template:
    metadata:
      labels:
        app: stable
    spec:
      containers:
        - name: web
          image: gcr.io/google-samples/hello-app:1.0
---
apiVersion: v1
kind: Service
metadata:
  name: stable
spec:
  selector:
    app: stable
  ports:
    - port: 8080
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: canary
spec:
  replicas: 2
  selector:
    matchLabels:
      app: canary
  template:
    metadata:
      labels:
        app: canary
    spec:
      containers:
        - name: web
          image: gcr.io/google-samples/hello-app:2.0
---
apiVersion: v1
kind: Service
metadata:
  name: canary
spec:
  selector:
    app: canary
  ports:
    - port: 8080
