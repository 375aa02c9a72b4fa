sed -i 's,tcpSocket:,httpGet:\n              path: /healthz,; s/periodSeconds: 2/&\n            failureThreshold: 1000/' cart.yaml
kubectl apply -f cart.yaml
kubectl rollout status deployment/cart
sleep 3
kubectl exec deploy/cart -- curl -s -X POST localhost:8080/break
