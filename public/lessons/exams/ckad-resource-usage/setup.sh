set -e
mkdir -p /opt/answers
kubectl create namespace "$NS"
kubectl apply -f https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml
kubectl -n kube-system patch deployment metrics-server --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/args/-","value":"--kubelet-insecure-tls"}]'
for pod in alder birch cedar; do
  memory=40
  if [ $pod = "$HEAVY" ]; then memory=150; fi
  k run $pod --image=example/shop:1 --labels=tier=batch --env=MEMORY_MB=$memory
done
add_deployment billing 1 'containers: [{name: app, image: "example/shop:1", env: [{name: MEMORY_MB, value: "220"}]}]'
add_deployment media 1 'containers: [{name: app, image: "example/shop:1", resources: {requests: {cpu: 250m}}}, {name: compress, image: polinux/stress, command: [stress, --cpu, "1"]}]'
await_deployments
until k top pod "$HEAVY"; do sleep 5; done
