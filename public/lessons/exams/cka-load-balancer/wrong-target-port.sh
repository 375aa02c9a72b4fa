kubectl -n {{NS}} expose deployment store --name=public --type=LoadBalancer --port={{PORT}}
kubectl -n {{NS}} wait service/public --for=jsonpath='{.status.loadBalancer.ingress}' --timeout=2m
kubectl -n {{NS}} get service public -o jsonpath='{.status.loadBalancer.ingress[0].ip}' > /opt/answers/address.txt
