kubectl -n {{NS}} expose "$(kubectl -n {{NS}} get replicasets -l app=store -o name)" --name=public --type=LoadBalancer --port={{PORT}} --target-port=8080
kubectl -n {{NS}} wait service/public --for=jsonpath='{.status.loadBalancer.ingress}' --timeout=2m
kubectl -n {{NS}} get service public -o jsonpath='{.status.loadBalancer.ingress[0].ip}' > /opt/answers/address.txt
