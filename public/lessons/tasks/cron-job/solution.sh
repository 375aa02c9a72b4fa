kubectl apply -f - <<'EOF'
apiVersion: batch/v1
kind: CronJob
metadata:
  name: {{NAME}}
spec:
  schedule: 30 {{HOUR}} * * *
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: OnFailure
          containers:
            - name: {{NAME}}
              image: busybox
              command: [echo, done]
EOF
kubectl create job trial --from=cronjob/{{NAME}}
