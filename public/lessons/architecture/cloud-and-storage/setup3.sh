kubectl exec deploy/shop -- sh -c 'echo "order 2: two mugs" > /data/orders'
