set -e
kubectl create namespace "$NS"
kubectl apply -f https://raw.githubusercontent.com/kubernetes/ingress-nginx/controller-v1.13.0/deploy/static/provider/baremetal/deploy.yaml
for app in account admin status; do add_deployment $app 1 "containers: [{name: app, image: hashicorp/http-echo, args: [-text=$app]}]"; done
for app in account admin; do k create service clusterip $app --tcp=80:5678; done
k create service clusterip status --tcp=8081:5678
mkdir -p /opt/admin
echo 'ops:{SHA}Dr5T/IIKVEeYAAGI05v9qU9T/jc=' > /opt/admin/users.htpasswd
await_deployments
kubectl -n ingress-nginx rollout status deployment ingress-nginx-controller --timeout=5m
sleep 2
