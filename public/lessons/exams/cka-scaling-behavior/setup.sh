set -e
kubectl create namespace "$NS"

kubectl apply -f https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml
kubectl -n kube-system patch deployment metrics-server --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/args/-","value":"--kubelet-insecure-tls"}]'
add_deployment quotes 1 'containers: [{name: app, image: "example/shop:1", resources: {requests: {cpu: 150m}}}, {name: proxy, image: nginx}]'
add_deployment billing 1 'containers: [{name: app, image: nginx, resources: {requests: {cpu: 100m}}}]'
k autoscale deployment quotes --name=frontend --min=1 --max=3 --cpu=90%
k autoscale deployment billing --name=backend --min=1 --max=2 --cpu=80%
kubectl -n kube-system rollout status deployment metrics-server --timeout=5m
await_deployments
