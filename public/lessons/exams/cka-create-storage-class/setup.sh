set -e
kubectl get storageclasses
