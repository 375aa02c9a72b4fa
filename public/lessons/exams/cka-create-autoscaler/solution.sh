kubectl -n {{NS}} autoscale deployment search --min=2 --max={{MAX}} --cpu={{TARGET}}%
