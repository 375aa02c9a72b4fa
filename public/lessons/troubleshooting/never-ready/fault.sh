kubectl create deployment "$APP" --image=nginx --replicas=0
kubectl patch deployment "$APP" -p '{"spec":{"replicas":2,"template":{"spec":{"containers":[{"name":"nginx","readinessProbe":{"httpGet":{ {{#FAULT=port}}"port":8080,"path":"/"{{/FAULT}}{{#FAULT=path}}"port":80,"path":"/healthz"{{/FAULT}} }}}]}}}}'
kubectl expose deployment "$APP" --port=80
sleep 30
