kubectl apply -k ~/app/base -n {{STAGE}}
kubectl -n {{STAGE}} scale deployment web --replicas={{COUNT}}
