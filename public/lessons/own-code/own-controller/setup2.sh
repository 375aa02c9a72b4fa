kubectl create role controller --verb=get,list,watch,create,update,patch --resource=deployments.apps,websites.example.com
kubectl create rolebinding controller --role=controller --serviceaccount=default:controller
