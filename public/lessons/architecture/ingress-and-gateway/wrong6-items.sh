sed -i 's/shop-v3/shop-v2/; s/weight: 10/weight: 30/' route.yaml
echo '    - {matches: [{path: {value: /cart/items}}], backendRefs: [{name: cart, port: 80}]}' >> route.yaml
kubectl apply -f route.yaml
