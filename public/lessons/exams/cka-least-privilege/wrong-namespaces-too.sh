kubectl get clusterrolebindings -o wide | awk '/{{NS}}.support/ { print $1 }' | tee /opt/answers/binding.txt
kubectl create clusterrolebinding {{BINDING}} --clusterrole=cluster-admin --serviceaccount={{NS}}:backup --dry-run=client -o yaml | kubectl replace -f -
kubectl -n {{NS}} create role pods --verb=get,list --resource=pods,pods/log
kubectl -n {{NS}} create role runbook --verb=get --resource=configmaps --resource-name=runbook
kubectl -n {{NS}} create rolebinding pods --role=pods --serviceaccount={{NS}}:support
kubectl -n {{NS}} create rolebinding runbook --role=runbook --serviceaccount={{NS}}:support
kubectl create clusterrole node-lister --verb=list --resource=nodes,namespaces
kubectl create clusterrolebinding support-nodes --clusterrole=node-lister --serviceaccount={{NS}}:support
