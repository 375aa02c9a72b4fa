kubectl -n {{NS}} set image deployments --all app=example/shop:2
kubectl -n {{NS}} scale deployment store --replicas={{COUNT}}
