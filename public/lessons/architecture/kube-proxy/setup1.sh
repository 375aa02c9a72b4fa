set -e
for pod in web client; do
  kubectl run "$pod" --image=nginx --overrides='{"spec":{"nodeName":"worker-1"}}'
done
kubectl wait --for=condition=Ready pods --all --timeout=2m
