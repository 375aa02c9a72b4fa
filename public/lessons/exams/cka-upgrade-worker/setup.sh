set -e
k() { kubectl -n "$NS" "$@"; }
app() {
  k apply -f - <<EOF
apiVersion: apps/v1
kind: Deployment
metadata: {name: $1}
spec:
  replicas: $2
  selector: {matchLabels: {app: $1}}
  template:
    metadata: {labels: {app: $1}}
    spec:
      containers: [{name: app, image: "example/shop:1", ports: [{name: http, containerPort: 8080}]}]
      $3
---
apiVersion: v1
kind: Service
metadata: {name: $1}
spec: {selector: {app: $1}, ports: [{port: 80, targetPort: 8080}]}
EOF
}
mkdir -p /opt/answers
kubectl create namespace "$NS"
app billing 1 'nodeName: control-plane'
ssh worker-1 bash -e <<'EOF'
sed -i s/v1.36/v1.35/ /etc/apt/sources.list.d/kubernetes.list
apt-get update
apt-get install -y --allow-downgrades --allow-change-held-packages {kubeadm,kubelet,kubectl}='1.35.1-*'
apt-mark hold kubeadm kubelet kubectl
echo 'maxPods: 60' >> /var/lib/kubelet/config.yaml
systemctl daemon-reload
systemctl restart kubelet
EOF
kubectl cordon worker-2
app sessions 2 'volumes: [{name: cache, emptyDir: {}}]'
k wait deployments --all --for=condition=Available --timeout=2m
kubectl uncordon worker-2
k get pods -l app=sessions -o name > /var/tmp/.sessions
