set -e
kubectl create namespace "$NS"
chart=/opt/charts/forecast
mkdir -p $chart/templates
printf 'replicaCount: 1\nimage: hashicorp/http-echo\nmessage: hello\n' > $chart/values.yaml
cat > $chart/templates/deployment.yaml <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name }}
spec:
  replicas: {{ .Values.replicaCount }}
  selector:
    matchLabels:
      app: {{ .Release.Name }}
  template:
    metadata:
      labels:
        app: {{ .Release.Name }}
    spec:
      containers:
        - name: app
          image: {{ .Values.image }}
          args: ["-text={{ .Values.message }}"]
EOF
version() { printf 'apiVersion: v2\nname: forecast\nversion: %s\n' "$1" > $chart/Chart.yaml; }
version 0.9.0
helm install trial $chart -n "$NS-lab" --create-namespace
version 1.0.0
helm install legacy $chart -n "$NS-lab"
helm install public $chart -n "$NS" --set "message=sunny-$NS"
helm install partner $chart -n "$NS" --set message=partners
await_deployments
helm upgrade partner $chart -n "$NS" --set image=registry.invalid/forecast
version 1.1.0
