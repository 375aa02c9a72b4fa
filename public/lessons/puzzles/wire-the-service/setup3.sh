set -e
kubectl delete pods --all --now
kubectl run old --image=example/shop:1 --labels=app=shop
kubectl run new --image=example/shop:2 --labels=app=next
kubectl wait pods --all --for=condition=Ready --timeout=2m
sleep 15
