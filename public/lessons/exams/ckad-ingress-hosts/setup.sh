set -e
k() { kubectl -n "$NS" "$@"; }
# deploy NAME REPLICAS POD_SPEC [LABELS]
deploy() {
  k apply -f - <<EOF
apiVersion: apps/v1
kind: Deployment
metadata: {name: $1}
spec:
  replicas: $2
  selector: {matchLabels: {${4:-app: $1}}}
  template:
    metadata: {labels: {${4:-app: $1}}}
    spec: {terminationGracePeriodSeconds: 2, $3}
EOF
}
available() { k wait deployments "$@" --for=condition=Available --timeout=3m; }

kubectl create namespace "$NS"
kubectl apply -f https://raw.githubusercontent.com/kubernetes/ingress-nginx/controller-v1.13.0/deploy/static/provider/baremetal/deploy.yaml
for app in account admin status; do deploy $app 1 "containers: [{name: app, image: hashicorp/http-echo, args: [-text=$app]}]"; done
for app in account admin; do k create service clusterip $app --tcp=80:5678; done
k create service clusterip status --tcp=8081:5678
mkdir -p /opt/admin
echo 'ops:{SHA}Dr5T/IIKVEeYAAGI05v9qU9T/jc=' > /opt/admin/users.htpasswd
available --all
kubectl -n ingress-nginx rollout status deployment ingress-nginx-controller --timeout=5m
sleep 2
