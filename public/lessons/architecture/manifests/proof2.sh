kubectl create deployment draft --image=example/shop:1 --dry-run=client -o yaml
sleep 3
[ -n "$(kubectl get pods -l app=draft -o name)" ]; happened 0
kubectl get deployment draft; happened 1
! kubectl get deployment draft; happened 2
