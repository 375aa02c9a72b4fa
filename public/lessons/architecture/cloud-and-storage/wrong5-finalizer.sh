kubectl patch $(kubectl get pv -o name) -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
kubectl patch pvc orders -p '{"metadata":{"finalizers":null}}'
