{{#FAULT=key}}kubectl -n apps create secret generic database --from-literal=passwd=example{{/FAULT}}
{{#FAULT=namespace}}kubectl -n default create secret generic database --from-literal=password=example{{/FAULT}}
kubectl -n apps create deployment "$APP" --image=nginx --replicas=0
kubectl -n apps patch deployment "$APP" -p '{"spec":{"replicas":1,"template":{"spec":{"containers":[{"name":"nginx","env":[{"name":"PASSWORD","valueFrom":{"secretKeyRef":{"name":"database","key":"password"}}}]}]}}}}'
sleep 20
