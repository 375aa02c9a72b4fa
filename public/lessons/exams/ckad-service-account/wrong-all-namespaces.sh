kubectl -n {{NS}} create serviceaccount tracker
kubectl create clusterrole list-pods --verb=list --resource=pods
kubectl -n {{NS}} create role read-settings --verb=get --resource=configmaps --resource-name={{MAP}}
kubectl create clusterrolebinding list-pods --clusterrole=list-pods --serviceaccount={{NS}}:tracker
kubectl -n {{NS}} create rolebinding read-settings --role=read-settings --serviceaccount={{NS}}:tracker
kubectl -n {{NS}} set serviceaccount deployment tracker tracker
kubectl -n {{NS}} get rolebindings -o wide
kubectl -n {{NS}} create rolebinding team-access --clusterrole=edit --group=developers --dry-run=client -o yaml | kubectl replace -f -
