kubectl delete rolebinding reader
kubectl create role wide --verb=list --resource=pods
kubectl create role deployments --verb=list,delete --resource=deployments
for role in wide deployments; do kubectl create rolebinding $role --role=$role --serviceaccount=default:report; done
kubectl get roles,rolebindings -o yaml > role.yaml
