cd ~
kubectl run old --image=nginx:latest
kubectl create namespace policy
openssl req -x509 -newkey rsa:2048 -nodes -keyout tls.key -out tls.crt -subj /CN=webhook -addext subjectAltName=DNS:webhook.policy.svc
kubectl -n policy create secret tls webhook --cert tls.crt --key tls.key
cat > trust.yaml <<EOF
webhooks:
  - name: versions.example.com
    clientConfig:
      caBundle: $(base64 -w0 tls.crt)
EOF
cat > deployment.yaml <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata: {name: webhook, namespace: policy}
spec:
  selector: {matchLabels: {app: webhook}}
  template:
    metadata: {labels: {app: webhook}, annotations: {checksum/program: "CHECKSUM"}}
    spec:
      terminationGracePeriodSeconds: 2
      volumes:
        - {name: source, configMap: {name: webhook}}
        - {name: tls, secret: {secretName: webhook}}
      containers:
        - name: webhook
          image: node:24-alpine
          command: [node, /app/webhook.js]
          volumeMounts: [{name: source, mountPath: /app}, {name: tls, mountPath: /tls}]
          readinessProbe: {tcpSocket: {port: 8443}, periodSeconds: 1}
---
apiVersion: v1
kind: Service
metadata: {name: webhook, namespace: policy}
spec: {selector: {app: webhook}, ports: [{port: 443, targetPort: 8443}]}
EOF
kubectl wait --for=condition=Ready pod/old --timeout=90s
