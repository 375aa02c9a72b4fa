set -e
kubectl create deployment "$APP" --image=hashicorp/http-echo --port=5678 --replicas=2 -- /http-echo -text=open
kubectl rollout status deployment "$APP"
