kubectl apply -f ingress.yaml
sleep 2
curl shop.example/cart/items
curl -sI blog.example | head -1
