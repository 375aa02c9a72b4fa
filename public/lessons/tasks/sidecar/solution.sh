kubectl apply -f - <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{APP}}
spec:
  replicas: 1
  selector:
    matchLabels:
      app: {{APP}}
  template:
    metadata:
      labels:
        app: {{APP}}
    spec:
      initContainers:
        - name: tail
          image: busybox
          restartPolicy: Always
          command: [sh, -c, touch /logs/app.log; tail -f /logs/app.log]
          volumeMounts:
            - name: logs
              mountPath: /logs
      containers:
        - name: busybox
          image: busybox
          command: [sh, -c, mkdir -p /logs; while true; do echo processed >> /logs/app.log; sleep 10; done]
          volumeMounts:
            - name: logs
              mountPath: /logs
      volumes:
        - name: logs
          emptyDir: {}
EOF
