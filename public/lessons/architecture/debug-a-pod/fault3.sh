set -e
kubectl run report --image=example/shop:1 --dry-run=client -o yaml |
  kubectl set resources --local -f - --requests=memory=500Gi -o yaml | kubectl create -f -
sleep 120
