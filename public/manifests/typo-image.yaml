# The image name has a typo. To fix it:
#   kubectl set image deployment/typo web=nginx:1.29
apiVersion: apps/v1
kind: Deployment
metadata:
  name: typo
spec:
  replicas: 1
  selector:
    matchLabels:
      app: typo
  template:
    metadata:
      labels:
        app: typo
    spec:
      containers:
        - name: web
          image: ngnix:1.29
