kubectl -n {{NS}} get configmap storage -o yaml
kubectl -n {{NS}} apply -f - <<'EOF'
apiVersion: batch/v1
kind: CronJob
metadata:
  name: export
spec:
  schedule: 30 {{HOUR}} * * 1-5
  timeZone: Asia/Seoul
  suspend: false
  concurrencyPolicy: Forbid
  successfulJobsHistoryLimit: 2
  failedJobsHistoryLimit: 4
  jobTemplate:
    spec:
      activeDeadlineSeconds: 120
      template:
        spec:
          restartPolicy: Never
          containers:
            - name: export
              image: busybox:1.36
              command: [sh, -c, echo "exported to $BUCKET"]
              env:
                - name: BUCKET
                  valueFrom:
                    configMapKeyRef:
                      name: storage
                      key: bucket-name
EOF
kubectl -n {{NS}} create job export-trial --from=cronjob/export
