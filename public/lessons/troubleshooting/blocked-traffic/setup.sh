set -e
kubectl run "$APP" --image=nginx --port=80 --expose
kubectl run other --image=nginx --port=80 --expose
kubectl run client --image=busybox -- sleep infinity
kubectl wait --for=condition=Ready pods --all --timeout=2m
