set -e
kubectl create deployment "$APP" --image=nginx:1.27 --replicas=2
kubectl rollout status deployment "$APP"
