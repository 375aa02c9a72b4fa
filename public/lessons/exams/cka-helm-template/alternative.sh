echo 'replicaCount: {{COUNT}}' > values.yaml
helm template site bitnami/nginx --version=21.0.0 --namespace={{NS}} -f values.yaml | tee /opt/answers/site.yaml
