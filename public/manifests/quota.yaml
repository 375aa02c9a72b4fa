# A namespace with a quota of four pods and a
# default of half a CPU per container. Two of
# six replicas are rejected: see the
# ReplicaSet's events.
apiVersion: v1
kind: Namespace
metadata:
  name: galley
---
apiVersion: v1
kind: ResourceQuota
metadata:
  name: ration
  namespace: galley
spec:
  hard:
    pods: "4"
    requests.cpu: "2"
---
apiVersion: v1
kind: LimitRange
metadata:
  name: portion
  namespace: galley
spec:
  limits:
    - type: Container
      defaultRequest:
        cpu: 500m
      default:
        cpu: "1"
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: cook
  namespace: galley
spec:
  replicas: 6
  selector:
    matchLabels:
      app: cook
  template:
    metadata:
      labels:
        app: cook
    spec:
      containers:
        - name: cook
          image: busybox:1.37
          command: ["sleep", "infinity"]
