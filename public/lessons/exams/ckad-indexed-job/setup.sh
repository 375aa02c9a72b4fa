set -e
mkdir -p /opt/answers
kubectl create namespace "$NS"
mkdir -p /opt/tally
cat > /opt/tally/job.yaml <<'EOF'
apiVersion: batch/v1
kind: Job
metadata:
  name: tally
  namespace: {{NS}}
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: tally
          image: busybox:1.36
          command:
            - sh
            - -c
            - |
              [ -n "$JOB_COMPLETION_INDEX" ] || { echo "$HOSTNAME: no shard number"; exit 1; }
              echo "counted shard $JOB_COMPLETION_INDEX"
EOF
k apply -f /opt/tally/job.yaml
k create job import --image=busybox:1.36 -- echo imported
k wait job/tally --for=condition=Failed --timeout=2m
k wait job/import --for=condition=Complete --timeout=2m
