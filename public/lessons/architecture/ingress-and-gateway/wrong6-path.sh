sed -i '/shop-v3/,$d; s/weight: 90/weight: 75/' route.yaml
echo '    - {matches: [{path: {value: /v2}}], backendRefs: [{name: shop-v2, port: 80, weight: 25}]}' >> route.yaml
echo '    - {matches: [{path: {value: /cart}}], backendRefs: [{name: cart, port: 80}]}' >> route.yaml
kubectl apply -f route.yaml
