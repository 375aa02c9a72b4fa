helm template site bitnami/nginx --version 21.0.0 --set replicaCount={{COUNT}} > /opt/answers/site.yaml
