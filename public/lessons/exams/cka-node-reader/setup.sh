set -e
kubectl create clusterrolebinding developers --clusterrole=view --group=developers
