kubectl -n {{NS}} set selector service checkout app=checkout,slot=blue
kubectl -n {{NS}} get deployment checkout-blue -o yaml | sed 's/blue/green/g; s/shop:1/shop:2/; s/failureThreshold: 3/failureThreshold: 30/' | kubectl -n {{NS}} create -f -
kubectl -n {{NS}} rollout status deployment checkout-green
kubectl -n {{NS}} set selector service checkout app=checkout,slot=green
kubectl -n {{NS}} expose deployment checkout-blue --name=checkout-previous --port=80 --target-port=9000
