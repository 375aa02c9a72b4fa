# Two init containers run in order before the
# app container starts.
apiVersion: v1
kind: Pod
metadata:
  name: prepared
  labels:
    app: prepared
spec:
  initContainers:
    - name: fetch
      image: busybox:1.37
      command: ["sh", "-c", "echo fetching; sleep 4"]
    - name: unpack
      image: busybox:1.37
      command: ["sh", "-c", "echo unpacking; sleep 4"]
  containers:
    - name: web
      image: nginx:1.29
      ports:
        - containerPort: 80
