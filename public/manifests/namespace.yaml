# A namespace with several objects. Deleting the
# namespace deletes all of them:
#   kubectl delete namespace playground
apiVersion: v1
kind: Namespace
metadata:
  name: playground
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: settings
  namespace: playground
data:
  colour: blue
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: sandpit
  namespace: playground
spec:
  replicas: 2
  selector:
    matchLabels:
      app: sandpit
  template:
    metadata:
      labels:
        app: sandpit
    spec:
      containers:
        - name: web
          image: httpd:2.4
          ports:
            - containerPort: 80
---
apiVersion: v1
kind: Service
metadata:
  name: sandpit
  namespace: playground
spec:
  selector:
    app: sandpit
  ports:
    - port: 80
