# Keeps two of three pods available while nodes
# are drained. Try:
#   kubectl drain worker-1 --ignore-daemonsets
apiVersion: apps/v1
kind: Deployment
metadata:
  name: bridge
spec:
  replicas: 3
  selector:
    matchLabels:
      app: bridge
  template:
    metadata:
      labels:
        app: bridge
    spec:
      containers:
        - name: web
          image: nginx:1.29
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: bridge
spec:
  minAvailable: 2
  selector:
    matchLabels:
      app: bridge
