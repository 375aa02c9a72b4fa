echo {{TOKEN}} > API_TOKEN
kubectl -n {{NS}} create secret generic api --from-file=API_TOKEN
kubectl -n {{NS}} set env deployment/notifier --from=secret/api
