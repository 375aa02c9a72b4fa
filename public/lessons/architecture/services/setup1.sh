set -e
kubectl create deployment web --image=traefik/whoami --replicas=2
kubectl run client --image=busybox -- sleep infinity
kubectl wait --for=condition=Ready pods --all --timeout=2m
