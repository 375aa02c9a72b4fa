set -e
shop='containers: [{name: app, image: "example/shop:1", ports: [{containerPort: 8080}]}]'

kubectl create namespace "$NS"
kubectl create namespace "$NS-shared"
kubectl -n "$NS-shared" run rates-v2 --image=example/shop:1 --port=8080 --expose
add_deployment planner 1 "$shop"
k apply -f - <<'EOF'
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: cache}
spec:
  serviceName: cache
  replicas: 2
  selector: {matchLabels: {component: cache}}
  template:
    metadata: {labels: {component: cache}}
    spec: {containers: [{name: app, image: "example/shop:1"}]}
EOF
k create service clusterip cache --tcp=8080
k set selector service cache component=cache
k rollout status statefulset cache --timeout=2m
await_deployments planner
