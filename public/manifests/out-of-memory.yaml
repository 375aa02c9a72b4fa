# Allocates 250 MB with a limit of 100 MiB, so
# the kernel repeatedly kills it (OOMKilled).
apiVersion: v1
kind: Pod
metadata:
  name: hungry
  labels:
    app: hungry
spec:
  containers:
    - name: stress
      image: polinux/stress
      command: ["stress"]
      args: ["--vm", "1", "--vm-bytes", "250M", "--vm-hang", "1"]
      resources:
        requests:
          memory: 50Mi
        limits:
          memory: 100Mi
