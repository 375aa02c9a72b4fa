set -e
kubectl create namespace "$NS"

kubectl create namespace pricing
add_echo tariffs pricing
add_deployment edge 1 'nodeSelector: {kubernetes.io/hostname: worker-1}, containers: [{name: app, image: traefik/whoami}]'
k expose deployment edge --port=80 --cluster-ip=10.96.0.80
kubectl -n pricing run legacy --image=hashicorp/http-echo --overrides='{"spec":{"hostNetwork":true,"nodeName":"worker-2"}}' -- -text=legacy
add_client console
await_deployments
k wait pod/console --for=condition=Ready --timeout=2m
kubectl -n pricing wait pods --all --for=condition=Ready --timeout=2m
