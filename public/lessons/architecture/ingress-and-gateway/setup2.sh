set -e
# Gives the load balancer back, so that only the Ingress leads to the shop.
kubectl delete service shop
kubectl expose deployment shop --port=80 --target-port=8080
