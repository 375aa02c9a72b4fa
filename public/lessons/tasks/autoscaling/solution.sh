kubectl set resources deployment {{APP}} --requests=cpu=100m
kubectl autoscale deployment {{APP}} --min=2 --max={{MAX}} --cpu=60%
