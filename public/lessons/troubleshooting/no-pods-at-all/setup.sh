set -e
kubectl create namespace "$NS"
kubectl -n "$NS" create quota budget --hard={{#FAULT=quota}}requests.cpu=1{{/FAULT}}{{#FAULT=account}}pods=5{{/FAULT}}
sleep 2
