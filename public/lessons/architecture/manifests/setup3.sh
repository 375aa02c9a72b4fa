set -e
kubectl delete deployments --all --cascade=foreground
kubectl delete pods --all --now
kubectl run shop-live --image=example/shop:1 --labels=app=shop,env=live,team=sales
kubectl run shop-test --image=example/shop:1 --labels=app=shop,env=test,team=sales
kubectl run cache-test --image=redis --labels=app=cache,env=test,team=data
kubectl wait pods --all --for=condition=Ready --timeout=2m
