set -e
kubectl create namespace "$NS"
k create ingress site --class=traefik --rule="$SITE.example.com/*=site:80"
kubectl apply -f https://raw.githubusercontent.com/kubernetes/ingress-nginx/controller-v1.13.0/deploy/static/provider/baremetal/deploy.yaml
for app in site api; do
  add_deployment $app 1 'containers: [{name: app, image: traefik/whoami, ports: [{containerPort: 80}]}]'
  k create service clusterip $app --tcp=8000:80
done
await_deployments
kubectl -n ingress-nginx rollout status deployment ingress-nginx-controller --timeout=5m
sleep 2
