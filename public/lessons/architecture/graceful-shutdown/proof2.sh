kubectl apply -f ~/shop.yaml
~/pay
start=$(date +%s)
kubectl delete pod shop
seconds=$(($(date +%s) - start))
[ "$seconds" -ge 6 ] && [ "$seconds" -le 11 ]
check 'The deletion takes about 8 seconds'
