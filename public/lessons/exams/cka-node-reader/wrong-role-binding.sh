kubectl create clusterrole node-reader --verb=get,list --resource=nodes
kubectl create rolebinding node-reader --clusterrole=node-reader --user={{ACCOUNT}}
