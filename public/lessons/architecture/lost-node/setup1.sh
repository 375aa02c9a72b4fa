set -e
kubectl create deployment web --image=nginx --replicas=4
kubectl rollout status deployment web
