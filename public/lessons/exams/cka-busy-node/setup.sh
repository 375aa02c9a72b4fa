set -e
mkdir -p /opt/answers
kubectl create namespace "$NS"
add_app billing 1 'nodeName: control-plane'
load() {
  k apply -f - <<EOF
apiVersion: apps/v1
kind: Deployment
metadata: {name: $1}
spec:
  selector: {matchLabels: {app: $1}}
  template:
    metadata:
      labels: {app: $1, tier: $2}
      annotations: {stand-in.wheelhouse/cpu: $3, stand-in.wheelhouse/memory: $4}
    spec: {containers: [{name: app, image: "example/$1:1.4", resources: {requests: {cpu: $5, memory: $6}}}]}
EOF
}
load "$BUSY" batch 700m 60Mi 250m 256Mi
load archiver batch 90m 420Mi 100m 64Mi
load mailer batch 40m 80Mi 500m 512Mi
load gateway online 900m 600Mi 300m 128Mi
kubectl apply -f https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml
await_deployments
