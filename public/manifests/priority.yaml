# Low-priority pods fill the worker nodes. The
# scheduler then preempts some of them to make
# room for high-priority pods.
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata:
  name: urgent
value: 100000
globalDefault: false
description: For work that cannot wait.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: someday
spec:
  replicas: 10
  selector:
    matchLabels:
      app: someday
  template:
    metadata:
      labels:
        app: someday
    spec:
      containers:
        - name: web
          image: nginx:1.29
          resources:
            requests:
              cpu: 500m
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: right-now
spec:
  replicas: 3
  selector:
    matchLabels:
      app: right-now
  template:
    metadata:
      labels:
        app: right-now
    spec:
      priorityClassName: urgent
      containers:
        - name: web
          image: nginx:1.29
          resources:
            requests:
              cpu: 500m
