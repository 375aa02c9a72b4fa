set -e
kubectl label pods -l app=web batch=first
