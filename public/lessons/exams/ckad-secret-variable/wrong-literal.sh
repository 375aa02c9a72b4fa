kubectl -n {{NS}} create secret generic api --from-literal=API_TOKEN={{TOKEN}}
kubectl -n {{NS}} set env deployment/notifier API_TOKEN={{TOKEN}}
