set -e
kubectl create namespace "$NS"
kubectl -n "$NS" run backend --image=nginx --port=80 --expose
kubectl -n "$NS" run frontend --image=busybox -- sleep infinity
kubectl -n "$NS" run batch --image=busybox -- sleep infinity
kubectl run frontend --image=busybox -- sleep infinity
kubectl wait --for=condition=Ready pods --all -n "$NS" --timeout=2m
kubectl wait --for=condition=Ready pod/frontend --timeout=2m
