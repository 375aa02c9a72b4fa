set -e
kubectl delete node worker-1
kubectl delete pods --all-namespaces --field-selector=spec.nodeName=worker-1 --force --ignore-not-found
kubectl delete deployment shop --cascade=foreground
kubectl create deployment shop --image=example/shop:1 --replicas=4 --dry-run=client -o yaml |
  kubectl set resources --local -f - --requests=cpu=580m -o yaml | kubectl apply -f -
kubectl rollout status deployment shop
