# A HorizontalPodAutoscaler that targets 50% CPU
# utilization. Apply metrics-server.yaml first.
# The `load` Deployment sends requests in a
# loop: scale it to 0, and the pods scale down
# five minutes later.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: php-apache
spec:
  selector:
    matchLabels:
      run: php-apache
  template:
    metadata:
      labels:
        run: php-apache
    spec:
      containers:
        - name: php-apache
          image: registry.k8s.io/hpa-example
          ports:
            - containerPort: 80
          resources:
            limits: { cpu: 500m }
            requests: { cpu: 200m }
---
apiVersion: v1
kind: Service
metadata:
  name: php-apache
spec:
  ports:
    - port: 80
  selector:
    run: php-apache
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: php-apache
spec:
  scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: php-apache }
  minReplicas: 1
  maxReplicas: 10
  metrics:
    - type: Resource
      resource:
        name: cpu
        target: { type: Utilization, averageUtilization: 50 }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: load
spec:
  selector:
    matchLabels:
      run: load
  template:
    metadata:
      labels:
        run: load
    spec:
      containers:
        - name: load
          image: busybox:1.36
          command: [sh, -c, "while sleep 0.01; do wget -q -O- http://php-apache; done"]
