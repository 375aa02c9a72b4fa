set -e
kubectl create deployment "$APP" --image=nginx --replicas=2
kubectl expose deployment "$APP" --port=80
kubectl run client --image=busybox -- sleep infinity
kubectl wait --for=condition=Ready pod/client --timeout=120s
kubectl rollout status deployment "$APP"
