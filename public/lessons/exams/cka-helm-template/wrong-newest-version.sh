helm template site bitnami/nginx -n {{NS}} --set replicaCount={{COUNT}} > /opt/answers/site.yaml
