set -e
kubectl run shop --image=example/shpo:1
until kubectl get pod shop | grep -q ImagePullBackOff; do sleep 2; done
