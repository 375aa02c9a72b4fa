set -e
kubectl create namespace "$NS"

kubectl label nodes worker-1 worker-2 topology.kubernetes.io/zone=east
kubectl label node worker-3 topology.kubernetes.io/zone=west
kubectl label nodes worker-1 worker-3 disk="$DISK"
kubectl cordon worker-2
add_deployment cache 2 'containers: [{name: app, image: nginx}]'
k rollout status deployment cache --timeout=2m
kubectl uncordon worker-2
add_deployment web 4 'containers: [{name: app, image: nginx}]'
add_echo billing
await_deployments
