kubectl create deployment redis --image=redis:7-alpine --port=6379
kubectl expose deployment redis
await_deployments redis
