# Startup, readiness and liveness probes. The
# second pod deletes its health file after 30 s,
# so its liveness probe fails and the kubelet
# restarts the container.
apiVersion: v1
kind: Pod
metadata:
  name: healthy
  labels:
    app: probes
spec:
  containers:
    - name: web
      image: nginx:1.29
      ports:
        - name: http
          containerPort: 80
      startupProbe:
        httpGet:
          path: /
          port: http
        periodSeconds: 2
        failureThreshold: 15
      readinessProbe:
        httpGet:
          path: /
          port: http
        periodSeconds: 5
      livenessProbe:
        tcpSocket:
          port: http
        periodSeconds: 10
---
apiVersion: v1
kind: Pod
metadata:
  name: forgetful
  labels:
    app: probes
spec:
  containers:
    - name: forgetful
      image: busybox:1.37
      command: ["sh", "-c", "touch /tmp/healthy; sleep 30; rm -f /tmp/healthy; sleep 600"]
      livenessProbe:
        exec:
          command: ["cat", "/tmp/healthy"]
        initialDelaySeconds: 5
        periodSeconds: 5
