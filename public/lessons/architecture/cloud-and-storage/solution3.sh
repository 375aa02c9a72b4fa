kubectl apply -f shop.yaml
kubectl rollout status deploy/shop
kubectl exec deploy/shop -- cat /data/orders
