sed -i 's/shop-v3/shop-v2/; s/weight: 10/weight: 25/' route.yaml
echo '    - {matches: [{path: {value: /cart}}], backendRefs: [{name: cart, port: 80}]}' >> route.yaml
kubectl apply -f route.yaml
