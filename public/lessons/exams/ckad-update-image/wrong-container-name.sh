kubectl -n {{NS}} set image deployment/store store=example/shop:2
kubectl -n {{NS}} scale deployment store --replicas={{COUNT}}
