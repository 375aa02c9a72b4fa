kubectl -n {{NS}} create serviceaccount {{ACCOUNT}}
kubectl -n {{NS}} create role deploy --verb=get,list,patch --resource=deployments
kubectl -n {{NS}} create rolebinding deploy --role=deploy --serviceaccount={{NS}}:{{ACCOUNT}}
