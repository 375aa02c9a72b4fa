helm repo add bitnami https://charts.bitnami.com/bitnami
helm install {{RELEASE}} bitnami/nginx -n sites --create-namespace --set replicaCount={{COUNT}}
