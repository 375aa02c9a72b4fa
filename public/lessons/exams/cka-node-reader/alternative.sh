kubectl create clusterrole node-reader --verb=list --verb=get --resource=no
kubectl create clusterrolebinding {{ACCOUNT}}-nodes --clusterrole=node-reader --user={{ACCOUNT}}
