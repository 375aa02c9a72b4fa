# Creates a Job every minute and keeps the last
# three successful ones. Increase the speed to
# watch it.
apiVersion: batch/v1
kind: CronJob
metadata:
  name: watch-bell
spec:
  schedule: "* * * * *"
  concurrencyPolicy: Forbid
  successfulJobsHistoryLimit: 3
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: OnFailure
          containers:
            - name: bell
              image: busybox:1.37
              command: ["sh", "-c", "date; echo ding ding"]
