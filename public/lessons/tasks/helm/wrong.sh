helm repo add bitnami https://charts.bitnami.com/bitnami
helm install {{RELEASE}} bitnami/nginx -n sites --create-namespace
kubectl -n sites scale deployment --all --replicas={{COUNT}}
