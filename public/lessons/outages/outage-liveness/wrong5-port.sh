sed -i 's,//reviews/,//localhost/,; s/failureThreshold: 2/failureThreshold: 45/' cart.yaml
kubectl apply -f cart.yaml
