# Requests more than the nodes can provide. Some
# pods stay Pending, and the scheduler reports
# why for each node. To free capacity:
#   kubectl scale deployment/crowd --replicas=12
apiVersion: apps/v1
kind: Deployment
metadata:
  name: crowd
spec:
  replicas: 60
  selector:
    matchLabels:
      app: crowd
  template:
    metadata:
      labels:
        app: crowd
    spec:
      containers:
        - name: web
          image: nginx:1.29
          resources:
            requests:
              cpu: 250m
              memory: 128Mi
