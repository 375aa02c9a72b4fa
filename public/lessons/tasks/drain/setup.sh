set -e
kubectl create deployment web --image=nginx --replicas=4
kubectl rollout status deployment web
kubectl create poddisruptionbudget web --selector=app=web --min-available=3
