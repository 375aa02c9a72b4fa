# A container that exits after three seconds.
# The kubelet restarts it with an increasing
# delay (CrashLoopBackOff).
apiVersion: v1
kind: Pod
metadata:
  name: crash-loop
  labels:
    app: crash-loop
spec:
  containers:
    - name: giver-upper
      image: busybox:1.37
      command: ["sh", "-c", "echo starting; sleep 3; echo giving up; exit 1"]
