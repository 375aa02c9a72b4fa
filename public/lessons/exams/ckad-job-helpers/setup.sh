set -e
shop='containers: [{name: app, image: "example/shop:1", ports: [{containerPort: 8080}]}]'

kubectl create namespace "$NS"
add_deployment billing 1 "$shop"
mkdir -p /opt/upload
cat > /opt/upload/job.yaml <<'EOF'
apiVersion: batch/v1
kind: Job
metadata:
  name: upload
  namespace: {{NS}}
spec:
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: upload
          image: busybox:1.36
          command:
            - sh
            - -c
            - |
              until wget -qO- 127.0.0.1:8080; do sleep 2; done
              echo "uploaded $(cat /work/batch)"
        - name: proxy
          image: example/shop:1
EOF
k apply -f /opt/upload/job.yaml
await_deployments billing
