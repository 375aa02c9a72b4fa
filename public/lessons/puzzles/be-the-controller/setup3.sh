set -e
ssh worker-2 sudo systemctl start kubelet
kubectl wait node/worker-2 --for=condition=Ready --timeout=2m
while kubectl get pods | grep Terminating; do sleep 2; done
# NAME NODE. The toleration keeps the pod on a lost node for as long as the learner needs.
pod() {
  kubectl apply -f - <<EOF
apiVersion: v1
kind: Pod
metadata: {name: $1, labels: {app: shop}}
spec:
  nodeName: $2
  tolerations: [{operator: Exists, effect: NoExecute}]
  containers: [{name: shop, image: 'example/shop:1'}]
EOF
}
# The learner's pods stay. Some are missing if the previous round was skipped.
for n in 1 4 5; do
  [ "$(kubectl get pods -o wide | grep -c worker-1)" -ge 3 ] || kubectl get pod shop-$n || pod shop-$n worker-1
done
for n in 2 3; do kubectl get pod shop-$n || pod shop-$n worker-2; done
kubectl wait pods shop-2 shop-3 --for=condition=Ready --timeout=2m
