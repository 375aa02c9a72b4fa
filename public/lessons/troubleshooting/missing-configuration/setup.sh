set -e
kubectl create namespace apps
