set -e
kubectl create namespace ops
kubectl -n ops create serviceaccount "$ACCOUNT"
kubectl -n ops create role reader --verb=get,list --resource=deployments
kubectl -n ops create rolebinding reader --role=reader --serviceaccount="ops:$ACCOUNT"
