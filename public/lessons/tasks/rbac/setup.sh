set -e
kubectl create namespace "$NS"
