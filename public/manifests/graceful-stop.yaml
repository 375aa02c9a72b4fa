# Pods that shut down gracefully. Delete them
# and watch the grace period count down:
#   kubectl delete pod -l app=polite
apiVersion: apps/v1
kind: Deployment
metadata:
  name: polite
spec:
  replicas: 2
  selector:
    matchLabels:
      app: polite
  template:
    metadata:
      labels:
        app: polite
    spec:
      terminationGracePeriodSeconds: 20
      containers:
        - name: web
          image: nginx:1.29
          ports:
            - containerPort: 80
          lifecycle:
            preStop:
              exec:
                command: ["sleep", "8"]
