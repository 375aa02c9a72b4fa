set -e
kubectl apply -f https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml
kubectl -n kube-system patch deployment metrics-server --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/args/-","value":"--kubelet-insecure-tls"}]'
kubectl apply -f - <<EOF
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop}
spec:
  replicas: 2
  selector: {matchLabels: {app: shop}}
  template:
    metadata: {labels: {app: shop}}
    spec: {containers: [{name: shop, image: "example/shop:1", resources: {requests: {cpu: 50m}, limits: {cpu: 50m}}, readinessProbe: {tcpSocket: {port: 8080}, initialDelaySeconds: 4, periodSeconds: 1}}]}
EOF
kubectl expose deployment shop --port=80 --target-port=8080
kubectl rollout status deployment shop
kubectl -n kube-system rollout status deployment metrics-server
until kubectl top pods | grep -q shop; do sleep 5; done
