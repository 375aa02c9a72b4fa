set -e
kubectl create namespace "$NS"
k create configmap storage --from-literal="bucket-name=$NS-exports"
k create cronjob cleanup --image=busybox:1.36 --schedule='0 6 1 * *' -- echo cleaned
k apply -f - <<'EOF'
apiVersion: batch/v1
kind: CronJob
metadata: {name: export}
spec:
  schedule: "0 0 1 1 *"
  suspend: true
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          containers:
            - name: export
              image: busybox:1.36
              command: [sh, -c, 'echo "exported to $BUCKET"']
              env: [{name: BUCKET, valueFrom: {configMapKeyRef: {name: storage, key: bucket}}}]
EOF
