# A Job with six completions, two at a time.
# Completed pods are not restarted.
apiVersion: batch/v1
kind: Job
metadata:
  name: count-stars
spec:
  completions: 6
  parallelism: 2
  backoffLimit: 3
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: counter
          image: busybox:1.37
          command: ["sh", "-c", "echo counting; sleep 6; echo done"]
