kubectl label pod new app=shop --overwrite
kubectl label pod old app-
