kubectl -n {{NS}} expose deployment store --name=public --type=LoadBalancer --port={{PORT}} --target-port=8080
kubectl -n {{NS}} wait service/public --for=jsonpath='{.status.loadBalancer.ingress}' --timeout=2m
kubectl -n {{NS}} get service public -o jsonpath='{.spec.clusterIP}' > /opt/answers/address.txt
