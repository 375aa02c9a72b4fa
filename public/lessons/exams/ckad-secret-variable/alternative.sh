kubectl -n {{NS}} create secret generic api --from-literal=API_TOKEN={{TOKEN}}
kubectl -n {{NS}} patch deployment notifier -p '{"spec":{"template":{"spec":{"containers":[{"name":"app","envFrom":[{"secretRef":{"name":"api"}}]}]}}}}'
