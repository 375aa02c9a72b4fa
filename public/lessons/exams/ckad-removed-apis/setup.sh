set -e
shop='containers: [{name: app, image: "example/shop:1", ports: [{containerPort: 8080}]}]'

kubectl create namespace "$NS"
add_deployment billing 1 "$shop"
k create service clusterip catalog --tcp=80:8080
mkdir -p /opt/catalog
cat > /opt/catalog/deployment.yaml <<EOF
apiVersion: extensions/v1beta1
kind: Deployment
metadata:
  name: catalog
  namespace: $NS
spec:
  replicas: 2
  template:
    metadata:
      labels:
        app: catalog
    spec:
      containers:
        - name: app
          image: example/shop:1
EOF
cat > /opt/catalog/cronjob.yaml <<EOF
apiVersion: batch/v1beta1
kind: CronJob
metadata:
  name: reindex
  namespace: $NS
spec:
  schedule: "$MINUTE 3 * * *"
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          containers:
            - name: reindex
              image: busybox:1.36
              command: [echo, done]
EOF
cat > /opt/catalog/ingress.yaml <<EOF
apiVersion: networking.k8s.io/v1beta1
kind: Ingress
metadata:
  name: catalog
  namespace: $NS
spec:
  rules:
    - host: catalog.example.com
      http:
        paths:
          - path: /books
            backend:
              serviceName: catalog
              servicePort: 80
EOF
await_deployments billing
